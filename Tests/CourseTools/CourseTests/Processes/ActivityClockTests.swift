import Foundation
import TestTraits
import Testing

@testable import Course
@testable import SuiteProtocol

/// An `ActivityClock` counts only the time that a process itself is responsible for, so that a busy machine does not
/// make it exceed a time limit.
@Suite("The clock for time limits", .deadline)
struct ActivityClockTests {
  /// The clock after ten samples, each `gap` milliseconds after the last and with `used` more milliseconds of CPU time.
  private func clock(gap: Int, used: Int, _ state: ProcessStatus.State) -> ActivityClock {
    let start = ContinuousClock.now
    var clock = ActivityClock(start: start)
    for step in 0...10 {
      clock.advance(to: start + .milliseconds(step * gap), processorTime: .milliseconds(900 + step * used)) { state }
    }
    return clock
  }

  @Test("computing and sleeping count in full, but never for more than real time")
  func countedTime() {
    #expect(clock(gap: 100, used: 100, .runnable).elapsed == .seconds(1))
    #expect(clock(gap: 100, used: 800, .runnable).elapsed == .seconds(1))
    #expect(clock(gap: 100, used: 0, .sleeping).elapsed == .seconds(1))
  }

  @Test("waiting for a CPU and being stopped do not count, and a paused machine adds at most half a second")
  func uncountedTime() {
    let busy = clock(gap: 100, used: 5, .runnable)
    // A stalled process is stopped by a signal or a debugger, or waits for the disk.
    let stopped = clock(gap: 100, used: 0, .stalled)
    #expect(busy.elapsed == .milliseconds(50) && busy.stalled == .zero)
    #expect(stopped.elapsed == .zero && stopped.stalled == .seconds(1))
    #expect(clock(gap: 60_000, used: 60_000, .runnable).elapsed == .milliseconds(10 * 500))
  }

  @Test(
    "the state of a real process is recognized",
    arguments: [
      ("exec sleep 100", ProcessStatus.State.sleeping), ("kill -STOP $$", .stalled), ("while :; do :; done", .runnable),
    ])
  func states(script: String, expected: ProcessStatus.State) throws {
    // The process passes through other states while it starts, so wait for several matching samples in a row.
    var consecutiveMatches = 0
    var polls = 0
    _ = try ChildProcess(program: URL(filePath: "/bin/sh"), arguments: ["-c", script], output: .inherited).run {
      process in
      let status = ProcessStatus(of: process)
      let isMatch = status.state() == expected && status.residentBytes > 0
      consecutiveMatches = isMatch ? consecutiveMatches + 1 : 0
      polls += 1
      return consecutiveMatches < 8 && polls < 1000
    }
    #expect(consecutiveMatches == 8)
  }
}
