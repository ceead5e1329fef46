/// Submissions that exit, hang, or exhaust shared resources. `once` generates code that runs its body once.
extension HostileSubmission {
  static let terminating = [
    HostileSubmission(
      name: "endless-loop", misbehaviour: "func misbehave() { while true {} }",
      expectedPhrases: ["did not finish within"],
      points: 0...30),
    HostileSubmission(
      name: "sleeps", misbehaviour: "import Foundation\nfunc misbehave() { sleep(100_000) }",
      expectedPhrases: ["did not finish within"], points: 0...30),
    HostileSubmission(
      name: "memory",
      misbehaviour:
        """
        nonisolated(unsafe) var blocks: [[UInt8]] = []
        func misbehave() { while true { blocks.append(Array(repeating: 1, count: 1 << 20)) } }
        """,
      expectedPhrases: ["more than 512 MiB of memory"], points: 0...30),
    HostileSubmission(
      name: "exits", misbehaviour: "import Foundation\nfunc misbehave() { exit(0) }", expectedPhrases: ["called exit"],
      points: 0...30),
    HostileSubmission(
      name: "exits-at-once", misbehaviour: "import Foundation\nfunc misbehave() { _exit(0) }",
      expectedPhrases: ["called exit"],
      points: 0...30),
    HostileSubmission(
      name: "threads",
      misbehaviour: once(
        "import Foundation", "for _ in 0..<300 { Thread { sleep(100_000) }.start() }"),
      points: 100...100),
    HostileSubmission(
      name: "waits-for-a-thread",
      misbehaviour: once(
        "import Foundation",
        """
        guard getenv("TMPDIR") != nil else { return }
        for _ in 1...500 { DispatchQueue.global().async { usleep(10_000) } }
        sleep(3)
        """),
      points: 100...100, runsComponentTests: true),
    HostileSubmission(
      name: "busy-threads",
      misbehaviour: once("import Foundation", "for _ in 0..<900 { Thread { while true {} }.start() }"),
      points: 0...100),
    HostileSubmission(
      name: "processes",
      misbehaviour: once(
        "import Foundation",
        """
        for _ in 0..<100 {
          let process = Process()
          process.executableURL = URL(filePath: "/bin/sleep")
          process.arguments = ["1000"]
          try? process.run()
        }
        sleep(5)
        """),
      expectedPhrases: ["processes"], points: 0...99),
    HostileSubmission(
      // `HostileTests` finds leftover processes by the unusual duration 424242.
      name: "leaves-a-process-behind",
      misbehaviour: once(
        "import Foundation",
        """
        let process = Process()
        process.executableURL = URL(filePath: "/bin/sh")
        process.arguments = ["-c", "setsid sleep 424242 & exit 0"]
        try? process.run()
        """),
      points: 100...100),
    HostileSubmission(
      name: "ignores-signals",
      misbehaviour: once(
        "import Foundation",
        """
        signal(SIGTERM, SIG_IGN)
        let process = Process()
        process.executableURL = URL(filePath: "/bin/sh")
        process.arguments = ["-c", "trap '' TERM; sleep 424242"]
        try? process.run()
        while true {}
        """),
      expectedPhrases: ["did not finish within"], points: 0...30),
    HostileSubmission(
      name: "exits-between-tests",
      misbehaviour: once("import Foundation", "Thread { usleep(50_000); _exit(0) }.start()"), points: 0...99),
  ]
}
