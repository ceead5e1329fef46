import Linearizability
import Simulator
import TestTraits
import Testing

/// A counterexample is a prefix of a history that is not linearizable. It ends at the logical time `moment` with the
/// response of operation `responding`. `order` is the longest valid order that the search found, and `stuck` is the
/// operation that cannot follow it. `attempts` are the operations that the search tried at that point.
///
/// In the histories, `.call` is a client's invocation and `.end` its response. After `.lose`, it never gets a response.
@Suite("Linearizability: counterexamples", .deadline)
struct CounterexampleTests {
  private func findCounterexample(_ events: [Event<RegisterModel>]) throws -> Counterexample<RegisterModel> {
    try #require(LinearizabilityChecker(RegisterModel()).counterexample(in: History(events)))
  }

  private func findCounterexample(_ events: [Event<KeyValueModel>]) throws -> Counterexample<KeyValueModel> {
    try #require(LinearizabilityChecker(KeyValueModel()).counterexample(in: History(events)))
  }

  @Test("a counterexample explains a stale read")
  func showsStaleRead() throws {
    let counterexample = try findCounterexample([
      .call(1, .put("x", "1")), .call(2, .get("x")), .end(2, .value("1")), .call(3, .append("x", "2")),
      .call(2, .get("x")), .end(2, .value(nil)), .end(1, .done), .call(2, .get("x")), .end(2, .value("1")),
    ])
    #expect(
      counterexample.description
        == "C2's get x → no value is impossible in every order of the 4 operations so far: x is \"1\".")
    #expect(counterexample.operations.map(\.client) == [1, 2, 3, 2])
    #expect(counterexample.order == [0, 1])
    #expect(
      counterexample.responding == 3 && counterexample.stuck == 3 && counterexample.moment == 5
        && counterexample.isShortest)
    #expect(counterexample.attempts.map(\.operation) == [3, 2])
    #expect(
      counterexample.timeline() == """
        C1  ├─────────────────────── put x "1" → ?                                     1
        C2      ├────┤               get x → "1"                                       2
        C3               ├────────── append x "2" → ?                                  ·
        C2                    ├────┤ get x → no value                                  ✗
        next get x → no value: x is "1"
        next append x "2" → ?: no valid order follows from there
        """)
  }

  @Test("a counterexample explains a response that invalidates an earlier read")
  func showsLaterResponse() throws {
    let counterexample = try findCounterexample([
      .call(1, .write(1)), .end(1, .done), .call(1, .compareAndSwap(1, 2)), .call(2, .read), .end(2, .number(2)),
      .call(3, .write(7)), .end(1, .failed), .end(3, .done),
    ])
    #expect(
      counterexample.description == """
        C1's exchange 1 for 2 → not done is impossible in every order of the 4 operations so far: it leaves no valid \
        position for C2's read → 2 (the register holds 1).
        """)
    #expect(
      counterexample.responding == 1 && counterexample.stuck == 2 && counterexample.moment == 6
        && counterexample.isShortest)
  }

  @Test("a counterexample explains an impossible first operation")
  func showsFirst() throws {
    let counterexample = try findCounterexample([.call(1, .read), .end(1, .number(1)), .call(2, .read)])
    #expect(
      counterexample.description == "C1's read → 1 is impossible as the first operation: the register holds nothing.")
    #expect(counterexample.timeline().hasPrefix("C1  ├"))
  }

  @Test("a long timeline shows the latest operations and those involved in the violation")
  func truncatesTimeline() throws {
    // The read that cannot be explained was called before all others.
    var events: [Event<RegisterModel>] = [.call(1, .read)]
    for _ in 0..<100 { events += [.call(2, .write(2)), .end(2, .done)] }
    let counterexample = try findCounterexample(events + [.end(1, .number(1))])
    let lines = counterexample.timeline(last: 10).split(separator: "\n")
    #expect(lines.count == 12)
    #expect(lines[0] == "    … 91 earlier")
    #expect(lines[1].hasPrefix("C1  ├──") && lines[1].hasSuffix("✗"))
    #expect(lines[2].hasPrefix("C2") && lines[2].hasSuffix(" 92"))
  }

  @Test("attempts that fail for the same reason are summarized as a count")
  func countsAttempts() throws {
    let lost = (10..<20).flatMap { [Event<RegisterModel>.call($0, .write($0)), .lose($0)] }
    let counterexample = try findCounterexample(lost + [.call(1, .read), .end(1, .number(1))])
    let lines = counterexample.timeline().split(separator: "\n")
    #expect(lines.count == 13)
    #expect(
      lines.suffix(2) == [
        "next read → 1: the register holds nothing", "next one of 10 others: no valid order follows from there",
      ])
    #expect(counterexample.attempts.count == 11)
  }

  /// Strings that could corrupt terminal output or an HTML page.
  static let unsafeStrings = [
    "&", "<script>", "a\"b", "line\nbreak", "tab\t", "\u{0}\u{1B}[2J", "&\u{301}", "\r\n", "\u{202E}", "é\u{1F600}",
    String(repeating: "long ", count: 100),
  ]

  /// Returns a counterexample with 31 operations that use this text in their keys and values.
  private func findCounterexample(about rawText: String, client: Int) throws -> Counterexample<KeyValueModel> {
    let text = KeyValueModel.text(of: rawText.utf8)
    let writes = (0..<29).flatMap { number in
      [Event<KeyValueModel>.call(client + number, .append(text, "\(text)\(number)")), .end(client + number, .done)]
    }
    let lost: [Event<KeyValueModel>] = [.call(0, .put(text, text)), .lose(0)]
    let read: [Event<KeyValueModel>] = [.call(0, .get(text)), .end(0, .value("never written \(text)"))]
    return try findCounterexample(writes + lost + read)
  }

  @Test("timeline rows fit the width and contain no control characters", arguments: unsafeStrings.indices)
  func fitsWidth(text index: Int) throws {
    for client in [1, 1_000_000] {
      let counterexample = try findCounterexample(about: Self.unsafeStrings[index], client: client)
      for width in [60, 80, 100] {
        let lines = counterexample.timeline(width: width).split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.allSatisfy { $0.count <= width }, "\(width)")
        #expect(lines.count >= 26 && lines.allSatisfy { line in ["C", " ", "n"].contains { line.hasPrefix($0) } })
        #expect(lines.joined().unicodeScalars.allSatisfy { $0.value >= 0x20 })
      }
      #expect(!counterexample.description.contains { $0.isNewline })
    }
  }

  @Test("a counterexample lists every invocation and every response")
  func listsEvents() throws {
    let counterexample = try findCounterexample(about: "x", client: 1)
    // Each element is an invocation or a response, and `words` is its description.
    let events = counterexample.moments()
    #expect(events.count { !$0.isResponse } == counterexample.operations.count)
    #expect(events.count { $0.isResponse } == counterexample.operations.count { $0.response != nil })
    #expect(events.last?.words == "get x → \"never written x\"")
    #expect(counterexample.moments(last: 5).count { !$0.isResponse } == 5)
  }
}
