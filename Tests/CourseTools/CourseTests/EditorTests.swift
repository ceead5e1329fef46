import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// The configuration files for editors must be valid JSON, and their tasks must be valid `lab` commands.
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

  private let checkout = Checkout.repository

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
    let json = try JSONSerialization.jsonObject(with: Data(try checkout.text(of: file).utf8))
    #expect(json is [String: Any])
  }

  @Test("every task runs a command")
  func tasksAreValid() throws {
    for task in try tasks().tasks {
      let arguments = task.command.replacing("${input:lesson}", with: "1").replacing("${input:test}", with: "A/b")
        .split(separator: " ").map(String.init)
      #expect(arguments.prefix(3) == ["swift", "run", "lab"])
      #expect(throws: Never.self, "\(task.label)") {
        try Commands(in: checkout).invocation(of: Array(arguments.dropFirst(3)))
      }
    }
  }

  #if os(Linux)
    @Test(
      "the debugger runs the program that `lab test` builds",
      .enabled("the launch configuration is for the native build system") {
        try BuildFolder.System.selected() != .swiftbuild
      })
    func debuggerProgram() throws {
      try withCheckout(of: []) { studentCheckout in
        let program = try #require(
          try SuiteBuild(of: studentCheckout, lesson: Lesson.all[0], source: .labs).testProgram)
        let path = (["${workspaceFolder}"] + program.pathComponents.drop { $0 != ".build" }).joined(separator: "/")
        #expect(try checkout.text(of: ".vscode/launch.json").contains("\"program\": \"\(path)\""))
      }
    }
  #endif

  @Test("`lab edit` follows the student's lab and form, and --off restores the manifest", arguments: ["\n", "\r\n"])
  func editing(lineEnd: String) throws {
    try withCheckout(of: Lesson.all.map { "\($0.zooFolder)/A.bug" }) { studentCheckout in
      let lesson = Lesson.all[0]
      let manifest = try checkout.text(of: "Package.swift").replacingOccurrences(of: "\n", with: lineEnd)
      try studentCheckout.write(manifest, to: "Package.swift")
      for (path, text) in try [lesson.sourceFolder, lesson.emptyServerFolder].flatMap(checkout.sources) {
        try studentCheckout.write(text, to: path)
      }
      let printed = CapturedOutput()
      /// Runs a command, and returns the value of `editing` in the manifest, as Swift code.
      func editingSetting(after command: some Command) throws -> String? {
        _ = try command.run(in: Context(checkout: studentCheckout, terminal: printed.terminal))
        return EditedLab.value(in: try studentCheckout.text(of: "Package.swift"))
      }

      #expect(try editingSetting(after: StartCommand(lesson: lesson)) == "nil")
      #expect(printed.standardOutput.contains("`swift run lab edit 1`"))
      #expect(try editingSetting(after: EditCommand(lesson: lesson)) == "(lesson: 1, isOpen: false)")
      #expect(try editingSetting(after: StartCommand(lesson: lesson, form: .open)) == "(lesson: 1, isOpen: true)")
      #expect(throws: CommandError.self) { try editingSetting(after: EditCommand(lesson: Lesson.all[1])) }
      #expect(try editingSetting(after: EditCommand(lesson: nil)) == "nil")
      #expect(try studentCheckout.bytes(of: "Package.swift") == Array(manifest.utf8))
    }
  }

  @Test("every lesson can be selected")
  func lessonMenu() throws {
    let lessons = try #require(try tasks().inputs.first { $0.id == "lesson" }?.options)
    #expect(lessons.map(\.value) == Lesson.all.map { "\($0.number)" })
    #expect(lessons.map(\.label) == Lesson.all.map { "\($0.number)  \($0.title)" })
  }
}
