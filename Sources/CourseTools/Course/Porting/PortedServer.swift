import Console

/// A student's open-form Raft server, adapted to another lab.
///
/// Each lab is graded alone and has its own name for the server, so the files are copied and the type is renamed.
package struct PortedServer {
  /// The lab that the server comes from.
  package let origin: Lesson
  /// The Swift files, keyed by their paths within the folder `Open`.
  package private(set) var files: [String: String] = [:]
  /// For each file that was copied, the path of the original in the checkout.
  package private(set) var originals: [String: String] = [:]
  /// The signatures of the members that were added as stubs, and of the student's members that were made public.
  package private(set) var stubs: [String] = []
  package private(set) var madePublic: [String] = []

  private let lesson: Lesson
  private let old: ServerStarter
  private let new: ServerStarter

  private var mainFile: String { "\(new.typeName).swift" }
  private var outline: TypeOutline { TypeOutline(of: new.typeName, in: files) }

  /// Copies and renames a server. Every line keeps its number.
  package init(from origin: Lesson, to lesson: Lesson, in checkout: Checkout) throws {
    self.origin = origin
    self.lesson = lesson
    old = try ServerStarter(of: origin, in: checkout)
    new = try ServerStarter(of: lesson, in: checkout)
    for (path, text) in try checkout.sources(in: origin.openFolder) {
      let name = String(path.dropFirst(origin.openFolder.count + 1)).replacing(old.typeName, with: new.typeName)
      let tokens = Tokenizer.tokens(of: text)
      if name == origin.requirementsFile, tokens.isEmpty { continue }
      let isNameTaken = files[name] != nil || tokens.contains { $0 == new.typeName }
      guard origin == lesson || !isNameTaken else {
        throw portingError("\(path) already uses the name \(new.typeName), which the server has in that lab")
      }
      files[name] = renaming(text)
      originals[name] = path
    }
    guard outline.exists else { throw portingError("\(origin.openFolder) does not declare \(old.typeName)") }
  }

  private func portingError(_ reason: String) -> CommandError {
    .failed("your lab \(origin.number) server cannot be used for lab \(lesson.number): \(reason)")
  }

  private func renaming(_ text: String) -> String {
    let unavailable = Lesson.all.filter { !lesson.prerequisites.contains($0) }.map(\.name)
    return text.replacing(/\w+/) { $0.0 == old.typeName ? new.typeName[...] : $0.0 }
      .replacing(/(?m)^import (\w+)$/) { unavailable.contains(String($0.1)) ? "" : $0.0 }
  }
}

// MARK: Adding a lab's requirements

extension PortedServer {
  /// Adds the lab's conformance, stubs for the members that the server lacks, and the lab's documentation.
  package mutating func addRequirements() {
    if files[mainFile]?.contains("import Vocabulary") != true {
      files[mainFile] = "import Vocabulary\n\n" + files[mainFile, default: ""]
    }
    if lesson.stack.contains(origin) {
      replaceComments()
      addMembers()
    }
    let earlier =
      "// What the earlier labs specify still applies. Their starters are in \(Layout.folder(of: "EmptyServers"))."
    let members = new.requirements.map {
      "// `\($0.member.signature)`\n//\n" + $0.comment.replacing("  ///", with: "//")
    }
    let parts = [new.typeComment.replacing("///", with: "//"), earlier] + new.introduction + members + new.refinements
    files[lesson.requirementsFile, default: ""] += parts.map(\.trimmed).joined(separator: "\n\n") + "\n"
  }

  /// Replaces the earlier starter's comments, unless the student has edited them.
  private mutating func replaceComments() {
    let lists = (old.introduction + old.refinements).map { ("\n\($0)\n", "") }
    let members = old.requirements.compactMap { item in new.requirement(like: item).map { (item.comment, $0.comment) } }
    for (oldComment, newComment) in lists + members + [(old.typeComment, new.typeComment)] {
      files = files.mapValues { $0.replacing(oldComment, with: newComment) }
    }
  }

  private mutating func addMembers() {
    let missing = new.requirements.filter { old.requirement(like: $0) == nil && !adoptMember(for: $0.member) }
    stubs = missing.map(\.member.signature)
    let outline = outline
    func clashes(_ item: ServerStarter.Requirement) -> Bool {
      !outline.members(item.member.signature).isEmpty
    }
    let conformance = outline.lists(new.protocolName) ? "" : ": \(new.protocolName)"
    let plain = missing.filter { !clashes($0) }
    if !plain.isEmpty || !conformance.isEmpty { append("extension \(new.typeName)\(conformance)", with: plain) }
    guard missing.contains(where: clashes) else { return }
    append(
      "// The server uses these names with other types. Once you rename those members, you can move these into it.\n"
        + "extension \(new.protocolName) where Self == \(new.typeName)", with: missing.filter(clashes))
  }

  /// Returns whether the server already has a required member, which is then made public if necessary.
  private mutating func adoptMember(for requirement: Member) -> Bool {
    let candidates = outline.members(requirement.signature)
    guard let found = candidates.first(where: { $0.member.hasType(of: requirement) }) else { return false }
    if !found.isPublic {
      files[found.file] = files[found.file].map(found.member.madePublic)
      madePublic.append(requirement.signature)
    }
    return true
  }

  private mutating func append(_ header: String, with requirements: [ServerStarter.Requirement]) {
    let body = requirements.map { "\n\($0.comment)\($0.code)\n" }.joined()
    files[mainFile, default: ""] += "\n\(header) {\(body)}\n"
  }
}

extension Lesson {
  /// The file of comments that a carried-over server gets in place of the starter.
  package var requirementsFile: String { "Lab\(number)Requirements.swift" }
}
