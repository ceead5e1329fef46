import Console

/// The reason why a file in a submission is not graded.
enum Omission: Error, Hashable {
  case absolutePath, pathTraversal, invalidName, link, specialFile, duplicate, wrongCase, notText, notSwift, outsideLabs
  case notUnicode
  case unreadable(String)

  /// The reason, as it appears after the file names and a colon.
  var text: String {
    switch self {
    case .absolutePath: "skipped because the path is absolute"
    case .pathTraversal: "skipped because the path points outside the submission"
    case .invalidName: "skipped because the name is not allowed"
    case .link: "skipped because links are never followed"
    case .specialFile: "skipped because it is not a regular file or folder"
    case .duplicate: "submitted more than once; the last copy is graded"
    case .wrongCase: "skipped in favor of a file whose name has the correct capitalization"
    case .notText: "skipped because it is not UTF-8 text"
    case .notUnicode: "not Unicode, so some characters are shown as \u{FFFD}"
    case .notSwift: "skipped because only Swift sources are graded"
    case .outsideLabs: "skipped because only files in the lab folders are graded"
    case .unreadable(let reason): "skipped because \(reason)"
    }
  }
}

/// The files that were skipped in a submission, grouped by reason in order of first occurrence.
struct Omissions {
  private var reasons: [Omission] = []
  private var names: [Omission: [String]] = [:]
  private var known: [Omission: Set<String>] = [:]

  mutating func record(_ name: String, _ reason: Omission) {
    guard known[reason, default: []].insert(name).inserted else { return }
    if names[reason] == nil { reasons.append(reason) }
    names[reason, default: []].append(name)
  }

  /// One line per reason.
  var remarks: [String] { reasons.map { "\(shortList(names[$0] ?? [])): \($0.text)" } }
}
