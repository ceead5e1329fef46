import Console
import Foundation
import Synchronization
import TestTraits
import Testing

@testable import raft

/// What `lab cluster` prints, and how it judges what it measures.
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
    let written = Mutex("")
    let terminal = Terminal(showsProgress: isTerminal) { text, _ in written.withLock { $0 += text } }
    var status = LiveStatus(of: [], on: terminal)
    status.show(["one", "two"])
    status.show(["three", "four"])
    let start = "\r\u{1B}[K"
    let expected = "\(start)one\n\(start)two\n\u{1B}[2A\(start)three\n\(start)four\n"
    #expect(written.withLock { $0 } == (isTerminal ? expected : ""))
  }

  @Test("a local cluster restarts with every server that has data in its folder")
  func keptServers() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "kept-\(UUID())")
    #expect(try LocalFolders(in: folder).count(nil) == 3)
    try FileManager.default.createDirectory(at: folder.appending(path: "S5"), withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let folders = LocalFolders(in: folder)
    #expect(try folders.count(nil) == 5 && folders.count(7) == 7)
    let problem = #expect(throws: CommandError.self) { try folders.count(4) }
    #expect(problem?.message.contains("contains the data of 5 servers") == true)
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
    func use(_ memory: Int, _ descriptors: Int) -> Endurance.Usage {
      Endurance.Usage(memory: memory << 20, descriptors: descriptors)
    }
    #expect(Endurance.growth(in: [[use(10, 9)], [use(100, 20)], [use(105, 20)], [use(160, 19)]]) == nil)
    #expect(
      Endurance.growth(in: [[use(9, 9), use(100, 9)], [use(9, 9), use(200, 9)]])
        == "S2's memory use grew from 100 MB to 200 MB")
    #expect(
      Endurance.growth(in: [[use(9, 9)], [use(9, 12)]]) == "S1's open files grew from 9 to 12")
  }
}
