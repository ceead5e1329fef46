import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

/// A scenario's code file records which code each of its events executed, and which ranges were skipped.
@Suite(
  "The code that a run executed", .deadline,
  .disabled(
    if: ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1"
      && ProcessInfo.processInfo.environment["RAFTLABS_VARIANT"] == "scenario-code",
    "the code files are being regenerated"))
struct ExecutedCodeTests {
  private static let recording = """
    {"is":"run","format":1,"servers":1,"structured":true}
    {"is":"start","by":"S1","at":0}

    """
  private static let voter = """
    struct Voter {
      /// Votes once.
      ///
      /// Details.
      func vote() -> Bool {
        guard isFree else { return false }
        return true
      }
    }
    """

  private func executedCode(_ name: String) throws -> PageCode {
    let file = try #require(try ScenarioFile(at: "\(ScenarioFile.folder)/\(name).md", in: .repository))
    return try PageCode(#require(file.code(in: .repository, TokenizedFiles(in: .repository))))
  }

  /// Reads the fixture of format 1 for a version of its source file, after editing the fixture.
  private func fixture(
    source: String = voter, recording: String = recording, replacing old: String = "", with new: String = ""
  ) throws -> CodeListing? {
    let json = try Checkout.repository.text(of: "Tests/Visualization/ScenarioTests/Fixtures/executed-code-1.json")
    let edited = old.isEmpty ? json : json.replacing(old, with: new)
    let code = try JSONDecoder().decode(ExecutedCode.self, from: Data(edited.utf8))
    return try withCheckout(of: []) { checkout in
      try checkout.write(source, to: "Voter.swift")
      return CodeListing(code, of: recording, in: TokenizedFiles(in: checkout))
    }
  }

  @Test("each checked-in code file belongs to its scenario's recording and to the solutions")
  func checkedInFiles() throws {
    let sources = TokenizedFiles(in: .repository)
    let upToDateScenarios = try ScenarioFile.allWithCode(of: .repository).filter {
      $0.code(in: .repository, sources) != nil
    }
    let outdated = Set(Checkout.repository.files(below: ScenarioFile.codeFolder))
      .subtracting(upToDateScenarios.map { ScenarioFile.codePath(of: $0.path) })
    #expect(
      outdated.isEmpty, "Delete those of removed scenarios. Regenerate the others with `\(ScenarioFile.codeCommand)`.")
  }

  @Test("a granted vote passes every guard, and a second vote in the term stops at the second one")
  func oneVotePerTerm() throws {
    let requests = try executedCode("1-split-vote").events.compactMap { $0.skipped["Election.receiveRequestVote"] }
    let refusal = "{ return refusal }"
    #expect(requests[0] == [refusal, "vote == candidate", refusal, refusal])
    #expect(requests[2].count == 2 && requests[2][0] == refusal)
    #expect(requests[2][1].hasPrefix("guard request.last >= last") && requests[2][1].hasSuffix("granted: true)"))
  }

  @Test("in Figure 8, S2 and S3 refuse S5 because of its log, and S4 does not")
  func outdatedCandidate() throws {
    let requests = try executedCode("2-figure-8").events.compactMap { $0.skipped["Election.receiveRequestVote"] }
    #expect(requests.suffix(3).map { $0.last?.hasPrefix("vote = candidate") } == [true, true, false])
    #expect(requests.suffix(3).map { $0.count { $0 == "{ return refusal }" } } == [2, 2, 3])
  }

  @Test("a nested function has its own skipped ranges: an entry from an earlier term fails the commit rule's guard")
  func commitRule() throws {
    let events = try executedCode("2-figure-8").events
    let skipped = try #require(events.last { $0.command == "deliver S2 S1" }?.skipped["Replication.commitIndex"])
    #expect(
      skipped == [
        "{ replicas.insert(progress.follower) }", "{ highest = log.last.index }", "{ highest = progress.matchIndex }",
      ])
    let proposal = try #require(events.first { $0.command == "propose S1 pay" }?.skipped["Replication.commitIndex"])
    #expect(proposal.first == "{ return false }")
  }

  @Test("a skipped statement is skipped as a whole, including its operators")
  func skippedOperators() throws {
    let skipped = try executedCode("4-slow-snapshot").events.compactMap { $0.skipped["Log.term"] }.joined()
    #expect(skipped.contains { $0.hasPrefix("return") && $0.contains(" ? ") && $0.contains(" : ") })
  }

  @Test("an event has only its own handler's code, and none of the getters that observe the servers")
  func onlyHandlers() throws {
    let election = try executedCode("1-split-vote")
    #expect(!election.functions.contains { ["ElectingServer.status", "ElectingServer.persistent"].contains($0.name) })
    let response = try #require(executedCode("8-write-and-read").events.first { $0.command == "deliver S1 C1" })
    #expect(response.skipped["Client.receive"] != nil)
    #expect(response.skipped.keys.allSatisfy { $0.contains("Client.") || $0.hasPrefix("RouteTable.") })
  }

  @Test("format 1 is read, and its ranges survive any change of comments and layout", arguments: [false, true])
  func layout(isEdited: Bool) throws {
    let comment = "// größe 🎉 </script>"
    let edited = "// A header.\r\n\r\n" + Self.voter.replacing("    guard", with: "\t\(comment)\n\tguard")
    let listing = try #require(try fixture(source: isEdited ? edited : Self.voter))
    let code = try PageCode(listing)
    let function = try #require(code.functions.first)
    #expect(code.events.map(\.skipped) == [["Voter.vote": ["return true"]]])
    #expect(function.line == (isEdited ? 7 : 5) && function.summary == "Votes once.")
    #expect(function.texts(of: function.guardBlocks) == ["{ return false }"])
    #expect(function.texts(of: function.comments) == (isEdited ? [comment] : []))
    #expect(try !listing.annotatedRecording().contains("<"))
  }

  @Test("executed code is not shown for other code, or for another recording")
  func outdated() throws {
    #expect(try fixture(source: Self.voter.replacing("isFree", with: "isBusy")) == nil)
    #expect(try fixture(recording: Self.recording.replacing("S1", with: "S2")) == nil)
  }

  @Test(
    "a newer format and an index that is out of range are rejected",
    arguments: [
      "\"format\":1": "\"format\":2", "\"paths\":[0]": "\"paths\":[1]", "\"file\":0": "\"file\":-1",
      "\"function\":0": "\"function\":1", "[3,20]": "[3,99]", "[14,16]": "[14,18]", "Voter.swift": "Gone.swift",
    ])
  func damaged(old: String, new: String) throws { #expect(try fixture(replacing: old, with: new) == nil) }
}
