import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import Console

/// `raft` and `history` can be launched by `lab` or directly, under their SwiftPM product names. Only `lab` has
/// `--mine`, which builds them from the student's code.
@Suite("Programs that also run without lab", .deadline)
struct CommandNameTests {
  @Test("the help names the command that the user typed", arguments: [CommandName.raft, .history])
  func help(name: CommandName) throws {
    let text = try Checkout.repository.text(of: "\(Layout.folder(of: name.product))/help.txt")
    var name = name
    name.isRunByLab = true
    #expect(name.program(help: text).help == text)

    name.isRunByLab = false
    let help = name.program(help: text).help
    #expect(help.hasPrefix("\(name.product) "))
    #expect(!help.contains(/\blab\b|--mine|guided form/))
    func options(_ text: String) -> Set<Substring> { Set(text.matches(of: /--[a-z-]+/).map(\.0)) }
    #expect(options(help) == options(text).subtracting(["--mine"]))
  }
}
