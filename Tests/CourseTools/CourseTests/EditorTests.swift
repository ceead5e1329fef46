import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// What an editor reads: it must be JSON, and what it runs must be commands.
@Suite("Editors", .deadline)
struct EditorTests {
  private struct Tasks: Decodable {
    struct Task: Decodable {
      let label: String
      let command: String
    }

    struct Input: Decodable {
      struct Option: Decodable {
        let label: String
        let value: String
      }

      let id: String
      let options: [Option]?
    }

    let tasks: [Task]
    let inputs: [Input]
  }

  private let checkout = Checkout.own

  private func tasks() throws -> Tasks {
    try JSONDecoder().decode(Tasks.self, from: Data(try checkout.text(of: ".vscode/tasks.json").utf8))
  }

  @Test(
    "the files are JSON",
    arguments: [
      ".vscode/tasks.json", ".vscode/extensions.json", ".vscode/settings.json", ".vscode/launch.json",
      ".devcontainer/devcontainer.json",
    ])
  func areJSON(file: String) throws {
    let value = try JSONSerialization.jsonObject(with: Data(try checkout.text(of: file).utf8))
    #expect(value is [String: Any])
  }

  @Test("every task runs a command")
  func runCommands() throws {
    for task in try tasks().tasks {
      let words = task.command.replacing("${input:lesson}", with: "1").replacing("${input:test}", with: "A/b")
        .split(separator: " ").map(String.init)
      #expect(words.prefix(3) == ["swift", "run", "lab"])
      #expect(throws: Never.self, "\(task.label)") {
        try Commands(in: checkout).invocation(of: Array(words.dropFirst(3)))
      }
    }
  }

  #if os(Linux)
    @Test(
      "the debugger runs the program that `lab test` builds",
      .enabled("the launch configuration is for the native build system") {
        try BuildFolder.System.selected() != .swiftbuild
      })
    func debugs() throws {
      try withCheckout(of: []) { student in
        let program = try #require(try SuiteBuild(of: student, lesson: Lesson.all[0], source: .labs).testProgram)
        let path = (["${workspaceFolder}"] + program.pathComponents.drop { $0 != ".build" }).joined(separator: "/")
        #expect(try checkout.text(of: ".vscode/launch.json").contains("\"program\": \"\(path)\""))
      }
    }
  #endif

  @Test("`lab edit` follows the student's lab and form, and --off restores the manifest", arguments: ["\n", "\r\n"])
  func editing(lineEnd: String) throws {
    try withCheckout(of: Lesson.all.map { "\($0.zooFolder)/A.bug" }) { student in
      let lesson = Lesson.all[0]
      let manifest = try checkout.text(of: "Package.swift").replacingOccurrences(of: "\n", with: lineEnd)
      try student.write(manifest, to: "Package.swift")
      for (path, text) in try [lesson.sourceFolder, lesson.emptyServerFolder].flatMap(checkout.sources) {
        try student.write(text, to: path)
      }
      let printed = CapturedOutput()
      func value(after command: some Command) throws -> String? {
        _ = try command.run(in: Context(checkout: student, terminal: printed.terminal))
        return EditedLab.value(in: try student.text(of: "Package.swift"))
      }
      #expect(try value(after: StartCommand(lesson: lesson)) == "nil")
      #expect(printed.results.contains("`swift run lab edit 1`"))
      #expect(try value(after: EditCommand(lesson: lesson)) == "(lesson: 1, isOpen: false)")
      #expect(try value(after: StartCommand(lesson: lesson, form: .open)) == "(lesson: 1, isOpen: true)")
      #expect(throws: CommandError.self) { try value(after: EditCommand(lesson: Lesson.all[1])) }
      #expect(try value(after: EditCommand(lesson: nil)) == "nil")
      #expect(try student.bytes(of: "Package.swift") == Array(manifest.utf8))
    }
  }

  @Test("every lesson can be selected")
  func offerLessons() throws {
    let lessons = try #require(try tasks().inputs.first { $0.id == "lesson" }?.options)
    #expect(lessons.map(\.value) == Lesson.all.map { "\($0.number)" })
    #expect(lessons.map(\.label) == Lesson.all.map { "\($0.number)  \($0.title)" })
  }
}
