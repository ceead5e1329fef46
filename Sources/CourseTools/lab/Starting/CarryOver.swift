import Console
import Course

/// The student's latest open-form Raft server, copied into a lab in place of the empty starter.
struct CarryOver: Encodable {
  /// The lab that the server came from.
  let from: Int
  /// The paths of the copies.
  let files: [String]
  /// The members that were added as stubs, and the student's own members that were made public.
  let stubs: [String]
  let madePublic: [String]
  /// The path of the file that lists the lab's requirements.
  let requirements: String

  /// Copies the server. Returns nil and changes nothing if there is none, or if the student has edited the starter.
  static func perform(to lesson: Lesson, in checkout: Checkout) throws -> CarryOver? {
    let starter = try checkout.emptyServer(of: lesson)
    guard lesson.layer == .raftServer,
      try checkout.sources(in: lesson.openFolder).allSatisfy({ starter[$0.path] == $0.text }),
      let origin = try checkout.latestServerLab
    else { return nil }
    var server = try PortedServer(from: origin, to: lesson, in: checkout)
    server.addRequirements()
    func path(_ name: String) -> String { "\(lesson.openFolder)/\(name)" }
    for (name, text) in server.files { try checkout.write(text, to: path(name)) }
    return CarryOver(
      from: origin.number, files: server.originals.keys.sorted().map(path), stubs: server.stubs,
      madePublic: server.madePublic, requirements: path(lesson.requirementsFile))
  }

  func text(for lesson: Lesson) -> String {
    let groups = [
      (label: "Stubs to fill in", members: stubs),
      (label: "Made public, because this lab requires it", members: madePublic),
    ]
    let changes = groups.filter { !$0.members.isEmpty }.map { label, members in
      "\(label): \(listed(members.map { "`\($0)`" }))."
    }
    let earlier = "To test this server against lab \(from), run `swift run lab test \(from) --latest`."
    let items =
      changes + ["This lab's requirements are in \(requirements)."] + (from < lesson.number ? [earlier] : [])
      + ["For the empty starter instead, run `swift run lab reset \(lesson.number)`."]
    let heading =
      "Carried over your server from lab \(from) (\(counted(files.count, "file"))), renamed its type, and updated the"
      + " starter's comments."
    return ([heading.wrapped()] + items.map { $0.wrapped(after: "  - ") }).joined(separator: "\n")
  }
}
