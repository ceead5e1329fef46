import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("The build plan", .deadline)
struct CompilePlanTests {
  private let text = """
    client:
      name: basic
    commands:
      "/p/Sources/A/a.swift.list":
        tool: write-auxiliary-file
        inputs: ["<sources-file-list>"]
      "C.B-x86-debug.module":
        tool: shell
        inputs: ["/p/Sources/B/b.swift","/s/Modules/A.swiftmodule","/s/B.build/sources"]
        args: ["/usr/bin/swiftc","-module-name","B","-j2","-Onone"]

      "C.A-x86-debug.module":
        tool: shell
        inputs: ["/p/Sources/A/a.swift"]
        args: ["/usr/bin/swiftc","-module-name","A"]

      "C.T-x86-debug.test":
        tool: shell
        inputs: ["/s/A.build/a.swift.o","/s/B.build/b.swift.o","/s/B.build/B.swiftmodule.o","/s/T.product/list"]
        args: ["/usr/bin/swiftc","-o","/s/T"]
    """

  @Test("modules are sorted in dependency order, with their sources and commands")
  func reads() throws {
    let plan = try CompilePlan(parsing: text)
    #expect(plan.modules.map(\.name) == ["A", "B"])
    #expect(plan.modules[1].imports == ["A"])
    #expect(plan.modules[1].sources == ["/p/Sources/B/b.swift"])
    #expect(plan.modules[1].command == ["/usr/bin/swiftc", "-module-name", "B", "-j2", "-Onone"])
    #expect(plan.tests?.command == ["/usr/bin/swiftc", "-o", "/s/T"])
    #expect(plan.tests?.objects == ["/s/A.build/a.swift.o", "/s/B.build/b.swift.o"])
  }

  @Test("an invalid plan is rejected", arguments: ["", "  \"C.A.module\":\n    args: [\"-c\"]\n"])
  func refuses(text: String) {
    #expect(throws: CommandError.self) { try CompilePlan(parsing: text) }
  }

  @Test("a command's settings are kept, and its file arguments are dropped")
  func settings() {
    let command = [
      "/usr/bin/swiftc", "-module-name", "A", "-emit-module-path", "/s/A.swiftmodule", "-c", "@/s/sources", "-j2",
      "-I", "/s/Modules", "-g", "-Xcc", "-g", "-Onone", "-index-store-path", "/s/index", "-package-name", "p", "-O",
      "-assert-config", "Debug",
    ]
    #expect(
      CompilePlan.Module(name: "A", sources: [], command: command, imports: []).settings == [
        "-module-name", "A", "-I", "/s/Modules", "-Xcc", "-g", "-Onone", "-package-name", "p",
      ])
  }

  @Test("an object file is matched to its source file, including in a subfolder")
  func objects() {
    let module = CompilePlan.Module(name: "A", sources: [], command: [], imports: [])
    #expect(module.compiles("/p/Sources/A/a.swift", to: "/s/A.build/a.swift.o"))
    #expect(module.compiles("/p/Sources/A/b/a.swift", to: "/s/A.build/b/a.swift.o"))
    #expect(!module.compiles("/p/Sources/A/a.swift", to: "/s/A.build/b/a.swift.o"))
    #expect(!module.compiles("/p/Sources/A/a.swift", to: "/s/AB.build/a.swift.o"))
  }

  @Test(
    "a command is split into words as a shell splits it",
    arguments: [
      (" a  b ", ["a", "b"]), (#"'a b'\''c' "d\" e""#, ["a b'c", #"d" e"#]), (#"a\ b '\'"#, ["a b", #"\"#]),
      ("''", [""]),
    ])
  func words(line: String, words: [String]) {
    #expect(line.shellWords == words)
  }
}
