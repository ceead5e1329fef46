import TestTraits
import Testing

@testable import TerminalPlayer
@testable import demo

/// A `Pace` converts readings of the real clock into simulated time.
@Suite("Playback speed", .deadline)
struct PaceTests {
  @Test("simulated time advances by real time multiplied by the speed")
  func advances() {
    var pace = Pace(speed: Speed(factor: 0.1))
    #expect(pace.advance(to: .seconds(5)) == .zero)
    #expect(pace.advance(to: .milliseconds(5030)) == .milliseconds(3))
    pace.speed = Speed(factor: 2)
    #expect(pace.advance(to: .milliseconds(5050)) == .milliseconds(40))
    #expect(pace.advance(to: .milliseconds(5050)) == .zero)
  }

  @Test("time does not pass during a pause")
  func pauses() {
    var pace = Pace(speed: Speed(factor: 1))
    _ = pace.advance(to: .zero)
    pace.isPaused = true
    #expect(pace.advance(to: .milliseconds(50)) == .zero)
    #expect(pace.advance(to: .milliseconds(90)) == .zero)
    pace.isPaused = false
    #expect(pace.advance(to: .milliseconds(100)) == .milliseconds(10))
  }

  @Test("playback resumes after a long gap, and survives a clock that goes backward")
  func gaps() {
    var pace = Pace(speed: Speed(factor: 1))
    _ = pace.advance(to: .zero)
    #expect(pace.advance(to: .seconds(3600)) == Pace.maxGap)
    #expect(pace.advance(to: .seconds(3599)) == .zero)
    #expect(pace.advance(to: .seconds(3599) + .milliseconds(20)) == .milliseconds(20))
  }

  private static let speedFormats: [(text: String, factor: Double, description: String)] = [
    ("1/10", 0.1, "1/10"), ("0.1", 0.1, "1/10"), ("2", 2, "2"), ("1", 1, "1"), ("1/3", 1.0 / 3, "1/3"),
    ("1.5", 1.5, "1.5"),
    ("3/10", 0.3, "0.3"), ("1000", 1000, "1000"), ("1/10000", 0.0001, "1/10000"),
  ]

  @Test("speeds are parsed, and formatted as fractions or multiples", arguments: speedFormats)
  func speeds(text: String, factor: Double, description: String) throws {
    let speed = try #require(Speed(parsing: text))
    #expect(abs(speed.factor - factor) < 1e-9)
    #expect(speed.description == description)
  }

  @Test(
    "invalid speeds are rejected",
    arguments: ["", "fast", "0", "-1", "1/0", "1/2/3", "/", "1/", "nan", "inf", "1001", "0.00001", "1/-2"])
  func rejectsInvalidSpeed(text: String) {
    #expect(Speed(parsing: text) == nil)
  }

  @Test("faster and slower select the next preset speed, and stop at the limits")
  func steps() {
    #expect(Speed.standard.faster.description == "1/5")
    #expect(Speed.standard.slower.description == "1/20")
    #expect(Speed.standard.faster.slower == .standard)
    #expect(Speed(factor: 0.3).faster.description == "1/2")
    #expect(Speed(factor: 0.3).slower.description == "1/5")
    #expect(Speed(factor: 1000).faster.factor == 1000)
    #expect(Speed(factor: 0.0001).slower.factor == 0.0001)
  }
}
