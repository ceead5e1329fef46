import Console
import Foundation
import Synchronization
import TestTraits
import Testing

@testable import raft

/// The output of `lab cluster`, its options, and its endurance check, a soak test for leaks.
@Suite("Cluster commands", .deadline)
struct CommandTests {
  private static let status = "# Raft\r\nrole:leader\r\nterm:5\r\ncommit_index:1234\r\n"

  @Test("a status line shows a server's role, term, commit index and disk usage")
  func lines() {
    #expect(
      LiveStatus.line(of: 1, Self.status, disk: 2_340_000)
        == "  S1   leader      term 5     commit 1234       disk 2.3 MB")
    #expect(LiveStatus.line(of: 12, nil, disk: 0).contains("S12  not responding"))
  }

  @Test("status lines are redrawn on a terminal and omitted from other output", arguments: [true, false])
  func terminals(isTerminal: Bool) {
    let output = Mutex("")
    let terminal = Terminal(showsProgress: isTerminal) { text, _ in output.withLock { $0 += text } }
    var status = LiveStatus(of: [], on: terminal)
    status.show(["one", "two"])
    status.show(["three", "four"])
    let clearLine = "\r\u{1B}[K"
    let expected = "\(clearLine)one\n\(clearLine)two\n\u{1B}[2A\(clearLine)three\n\(clearLine)four\n"
    #expect(output.withLock { $0 } == (isTerminal ? expected : ""))
  }

  @Test("a local cluster restarts with every server that has data in its folder")
  func existingServers() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "kept-\(UUID())")
    // `count` returns the number of servers to start, given the number that the user has requested, if any.
    #expect(try LocalFolders(in: folder).count(nil) == 3)
    try FileManager.default.createDirectory(at: folder.appending(path: "S5"), withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let folders = LocalFolders(in: folder)
    #expect(try folders.count(nil) == 5 && folders.count(7) == 7)
    let error = #expect(throws: CommandError.self) { try folders.count(4) }
    #expect(error?.message.contains("contains the data of 5 servers") == true)
  }

  @Test("a number of seconds accepts the suffix s")
  func units() throws {
    for (text, number) in [("5", 5), ("5s", 5)] {
      let arguments = try Arguments(["--every", text], of: "x", values: ["--every"])
      #expect(try arguments.number("--every", atLeast: 1, unit: "s") == number)
    }
    for text in ["s", "5m", "0s", "5ss"] {
      let arguments = try Arguments(["--every", text], of: "x", values: ["--every"])
      #expect(throws: CommandError.self) { try arguments.number("--every", atLeast: 1, unit: "s") }
    }
  }

  @Test("the endurance check detects growth in memory use and open files")
  func growth() {
    func usage(_ memory: Int, _ descriptors: Int) -> Endurance.Usage {
      Endurance.Usage(memory: memory << 20, descriptors: descriptors)
    }
    #expect(Endurance.growth(in: [[usage(10, 9)], [usage(100, 20)], [usage(105, 20)], [usage(160, 19)]]) == nil)
    #expect(
      Endurance.growth(in: [[usage(9, 9), usage(100, 9)], [usage(9, 9), usage(200, 9)]])
        == "S2's memory use grew from 100 MB to 200 MB")
    #expect(
      Endurance.growth(in: [[usage(9, 9)], [usage(9, 12)]]) == "S1's open files grew from 9 to 12")
  }
}
