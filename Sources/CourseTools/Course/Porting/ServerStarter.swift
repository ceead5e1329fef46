import Console

/// The parts of an open-form starter that consists of one Raft server. Blank lines separate the parts.
struct ServerStarter {
  /// A member that the host uses, with its documentation and its empty implementation.
  struct Requirement {
    let member: Member
    let comment: String
    let code: String
  }

  let typeName: String
  let protocolName: String
  let typeComment: String
  let requirements: [Requirement]
  /// The comments before and after the type, which list what the tests require.
  let introduction: [String]
  let refinements: [String]

  init(of lesson: Lesson, in checkout: Checkout) throws {
    let text = try checkout.emptyServer(of: lesson).values.first ?? ""
    guard let type = text.firstMatch(of: #/\n\n((?:///.*\n)+)public struct (\w+): (\w+) \{\n((?s).*)\n\}\n/#) else {
      throw CommandError.environment("the starter in \(lesson.emptyServerFolder) is damaged; restore it with git")
    }
    typeComment = String(type.1)
    typeName = String(type.2)
    protocolName = String(type.3)
    requirements = type.4.split(separator: "\n\n").compactMap(Self.requirement)
    introduction = Self.comments(in: text[..<type.range.lowerBound])
    refinements = Self.comments(in: text[type.range.upperBound...])
  }

  func requirement(like other: Requirement) -> Requirement? {
    requirements.first { $0.member.signature == other.member.signature }
  }

  private static func requirement(in paragraph: Substring) -> Requirement? {
    let comment = paragraph.split(separator: "\n").prefix { $0.hasPrefix("  ///") }.map { "\($0)\n" }.joined()
    let code = String(paragraph.dropFirst(comment.count))
    return Declaration.all(in: code).flatMap(Member.all).first.map {
      Requirement(member: $0, comment: comment, code: code)
    }
  }

  private static func comments(in text: Substring) -> [String] {
    text.split(separator: "\n\n").map { String($0).trimmed }.filter { $0.hasPrefix("//") }
  }
}
