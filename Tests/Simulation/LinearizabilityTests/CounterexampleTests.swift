import Linearizability
import Simulator
import TestTraits
import Testing

@Suite("Linearizability: counterexamples", .deadline)
struct CounterexampleTests {
  private func counterexample(_ events: [Event<RegisterModel>]) throws -> Counterexample<RegisterModel> {
    try #require(LinearizabilityChecker(RegisterModel()).counterexample(in: History(events)))
  }

  private func counterexample(_ events: [Event<KeyValueModel>]) throws -> Counterexample<KeyValueModel> {
    try #require(LinearizabilityChecker(KeyValueModel()).counterexample(in: History(events)))
  }

  @Test("a counterexample explains a stale read")
  func showsStaleRead() throws {
    let found = try counterexample([
      .call(1, .put("x", "1")), .call(2, .get("x")), .end(2, .value("1")), .call(3, .append("x", "2")),
      .call(2, .get("x")), .end(2, .value(nil)), .end(1, .done), .call(2, .get("x")), .end(2, .value("1")),
    ])
    #expect(
      found.description == "C2's get x → nothing is impossible in every order of the 4 operations so far: x is \"1\".")
    #expect(found.operations.map(\.client) == [1, 2, 3, 2])
    #expect(found.order == [0, 1])
    #expect(found.responding == 3 && found.stuck == 3 && found.moment == 5 && found.isShortest)
    #expect(found.attempts.map(\.operation) == [3, 2])
    #expect(
      found.timeline() == """
        C1  ├─────────────────────── put x "1" → ?                                     1
        C2      ├────┤               get x → "1"                                       2
        C3               ├────────── append x "2" → ?                                  ·
        C2                    ├────┤ get x → nothing                                   ✗
        next get x → nothing: x is "1"
        next append x "2" → ?: no valid order follows from there
        """)
  }

  @Test("a counterexample explains a response that invalidates an earlier read")
  func showsLaterAnswer() throws {
    let found = try counterexample([
      .call(1, .write(1)), .end(1, .done), .call(1, .compareAndSwap(1, 2)), .call(2, .read), .end(2, .number(2)),
      .call(3, .write(7)), .end(1, .failed), .end(3, .done),
    ])
    #expect(
      found.description == """
        C1's exchange 1 for 2 → not done is impossible in every order of the 4 operations so far: it leaves no valid \
        position for C2's read → 2 (the register holds 1).
        """)
    #expect(found.responding == 1 && found.stuck == 2 && found.moment == 6 && found.isShortest)
  }

  @Test("a counterexample explains an impossible first operation")
  func showsFirst() throws {
    let found = try counterexample([.call(1, .read), .end(1, .number(1)), .call(2, .read)])
    #expect(found.description == "C1's read → 1 is impossible as the first operation: the register holds nothing.")
    #expect(found.timeline().hasPrefix("C1  ├"))
  }

  @Test("a long timeline shows the latest operations and those involved in the violation")
  func showsTheLast() throws {
    // The read that cannot be explained was called before all others.
    var events: [Event<RegisterModel>] = [.call(1, .read)]
    for _ in 0..<100 { events += [.call(2, .write(2)), .end(2, .done)] }
    let found = try counterexample(events + [.end(1, .number(1))])
    let lines = found.timeline(last: 10).split(separator: "\n")
    #expect(lines.count == 12)
    #expect(lines[0] == "    … 91 earlier")
    #expect(lines[1].hasPrefix("C1  ├──") && lines[1].hasSuffix("✗"))
    #expect(lines[2].hasPrefix("C2") && lines[2].hasSuffix(" 92"))
  }

  @Test("attempts that fail for the same reason are summarized as a count")
  func countsAttempts() throws {
    let lost = (10..<20).flatMap { [Event<RegisterModel>.call($0, .write($0)), .lose($0)] }
    let found = try counterexample(lost + [.call(1, .read), .end(1, .number(1))])
    let lines = found.timeline().split(separator: "\n")
    #expect(lines.count == 13)
    #expect(
      lines.suffix(2) == [
        "next read → 1: the register holds nothing", "next one of 10 others: no valid order follows from there",
      ])
    #expect(found.attempts.count == 11)
  }

  /// Texts that have no place in a line or on a page.
  static let strange = [
    "&", "<script>", "a\"b", "line\nbreak", "tab\t", "\u{0}\u{1B}[2J", "&\u{301}", "\r\n", "\u{202E}", "é\u{1F600}",
    String(repeating: "long ", count: 100),
  ]

  private func counterexample(about words: String, client: Int) throws -> Counterexample<KeyValueModel> {
    let text = KeyValueModel.text(of: words.utf8)
    let writes = (0..<29).flatMap { number in
      [Event<KeyValueModel>.call(client + number, .append(text, "\(text)\(number)")), .end(client + number, .done)]
    }
    let lost: [Event<KeyValueModel>] = [.call(0, .put(text, text)), .lose(0)]
    let read: [Event<KeyValueModel>] = [.call(0, .get(text)), .end(0, .value("never written \(text)"))]
    return try counterexample(writes + lost + read)
  }

  @Test("timeline rows fit the width and contain no control characters", arguments: strange.indices)
  func keepsToTheWidth(text index: Int) throws {
    for client in [1, 1_000_000] {
      let found = try counterexample(about: Self.strange[index], client: client)
      for width in [60, 80, 100] {
        let lines = found.timeline(width: width).split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.allSatisfy { $0.count <= width }, "\(width)")
        #expect(lines.count >= 26 && lines.allSatisfy { line in ["C", " ", "n"].contains { line.hasPrefix($0) } })
        #expect(lines.joined().unicodeScalars.allSatisfy { $0.value >= 0x20 })
      }
      #expect(!found.description.contains { $0.isNewline })
    }
  }

  @Test("a counterexample lists every invocation and every response")
  func listsMoments() throws {
    let found = try counterexample(about: "x", client: 1)
    let moments = found.moments()
    #expect(moments.count { !$0.isResponse } == found.operations.count)
    #expect(moments.count { $0.isResponse } == found.operations.count { $0.response != nil })
    #expect(moments.last?.words == "get x → \"never written x\"")
    #expect(found.moments(last: 5).count { !$0.isResponse } == 5)
  }
}
