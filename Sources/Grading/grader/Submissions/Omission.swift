import Console

/// Why a thing in a submission is left out.
enum Omission: Error, Hashable {
  case absolute, leadsOut, strange, link, special, twice, otherCapitals, notText, notSwift, outside
  case unreadable(String)
  /// The name looks like that of a file of the course, but has this letter of another alphabet.
  case lookAlike(of: String, letter: Unicode.Scalar)

  /// The reason, to follow names and a colon.
  var text: String {
    switch self {
    case .absolute: "left out, the path is absolute"
    case .leadsOut: "left out, the path leads out of the submission"
    case .strange: "left out, such a name is not accepted"
    case .link: "left out, links are never followed"
    case .special: "left out, neither a file nor a folder that can be read"
    case .twice: "there more than once, the last one is graded"
    case .otherCapitals: "not graded, a file with the capitals of the course is there too"
    case .notText: "left out, not UTF-8 text"
    case .notSwift: "not graded, only Swift files are"
    case .outside: "not graded, the course's own is used for all that is outside the labs"
    case .unreadable(let reason): "left out, \(reason)"
    case .lookAlike(let name, let letter):
      "looks like \(name), but its \"\(letter)\" is a letter of another alphabet (U+\(letter.hexadecimal))"
    }
  }
}

/// What was left out of a submission, by reason, in the order in which it was met.
struct Omissions {
  private var reasons: [Omission] = []
  private var names: [Omission: [String]] = [:]
  private var known: [Omission: Set<String>] = [:]

  mutating func note(_ name: String, _ reason: Omission) {
    guard known[reason, default: []].insert(name).inserted else { return }
    if names[reason] == nil { reasons.append(reason) }
    names[reason, default: []].append(name)
  }

  /// A line for each reason.
  var remarks: [String] { reasons.map { "\(shortList(names[$0] ?? [])): \($0.text)" } }
}

/// Names in a line: the first three, and how many more there are.
func shortList(_ names: [String]) -> String {
  let shown = names.prefix(3).map { $0.printable.shortened(to: 100) }
  let more = names.count - shown.count
  return shown.joined(separator: ", ") + (more > 0 ? " and \(more) more" : "")
}

extension Unicode.Scalar {
  fileprivate var hexadecimal: String {
    let digits = String(value, radix: 16, uppercase: true)
    return String(repeating: "0", count: max(0, 4 - digits.count)) + digits
  }
}
