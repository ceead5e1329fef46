import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// The requests that a leader has put into its log.
extension DeposedLeaders {
  private func text(_ client: ClientID?, _ number: UInt64?, _ isOwnEntry: Bool?) -> String {
    guard let client, let number, let isOwnEntry else { return "no request" }
    return "\(client)'s number \(number), isOwnEntry \(isOwnEntry)"
  }

  @Test("A request is answered with its own entry", .graded("§8"))
  func ownEntry() {
    lab.inspect {
      var pending = PendingRequests()
      pending.add(1, number: 5, at: LogPosition(term: 2, index: 9))
      pending.add(2, number: 6, at: LogPosition(term: 2, index: 10))
      pending.add(3, number: 7, at: LogPosition(term: 2, index: 11))
      try expectThree(in: pending)
      try require(pending.remove(at: 8, term: 2) == nil, .ownEntry, "No request should be pending at index 8; one is.")
      let own = pending.remove(at: 9, term: 2)
      try require(
        own?.request.client == 1 && own?.request.number == 5 && own?.isOwnEntry == true, .ownEntry,
        """
        C1's number 5 is at 2.9, and 2.9 is applied. Expected: that request, isOwnEntry true. Got: \
        \(text(own?.request.client, own?.request.number, own?.isOwnEntry)).
        """)
      let other = pending.remove(at: 10, term: 3)
      try require(
        other?.request.client == 2 && other?.isOwnEntry == false, .ownEntry,
        """
        C2's number 6 is at 2.10, and 3.10 is applied. Expected: that request, isOwnEntry false. Got: \
        \(text(other?.request.client, other?.request.number, other?.isOwnEntry)).
        """)
      // A leader of a newer term can commit the entry of an older one.
      let older = pending.remove(at: 11, term: 1)
      try require(
        older?.request.client == 3 && older?.isOwnEntry == false, .ownEntry,
        """
        C3's number 7 is at 2.11, and 1.11 is applied. Expected: that request, isOwnEntry false. Got: \
        \(text(older?.request.client, older?.request.number, older?.isOwnEntry)).
        """)
      try require(
        pending == PendingRequests() && pending.remove(at: 9, term: 2) == nil, .ownEntry,
        "All requests were answered, and nothing should be kept of them. Something is.")
    }
  }

  /// Fails unless three requests are pending, and of C1's only number 5.
  private func expectThree(in pending: PendingRequests) throws {
    try require(
      pending.count == 3 && pending.contains(1, number: 5), .ownEntry,
      """
      Expected: 3 pending requests, with C1's number 5. The count is \(pending.count), \
      \(pending.contains(1, number: 5) ? "with" : "without") that request.
      """)
    for number in noted([4, 6] as [UInt64]) {
      try require(
        !pending.contains(1, number: number), .ownEntry,
        "C1's request has the number 5, so its number \(number) should not be pending; it is.",
        advice: "Are both the client and the number compared?")
    }
  }

  @Test("A client's later request stays pending when an earlier one is answered", .graded("§8"))
  func laterRequest() {
    lab.inspect {
      var pending = PendingRequests()
      for index in noted([12, 13] as [Index]) {
        pending.add(3, number: index.number, at: LogPosition(term: 3, index: index))
      }
      _ = pending.remove(at: 12, term: 3)
      try require(
        pending.contains(3, number: 13), .ownEntry,
        "C3's number 12 was answered. Its number 13 should still be pending; it is not.")
      _ = pending.remove(at: 13, term: 3)
      for index in noted([7, 3, 5, 9, 8, 2, 6] as [Index]) {
        pending.add(1, number: index.number, at: LogPosition(term: 4, index: index))
      }
      let all = pending.removeAll().map { $0.number }
      try require(
        all == [2, 3, 5, 6, 7, 8, 9], .ownEntry,
        "All pending requests should be removed in the order of their entries; the order is \(all).")
      try require(
        pending == PendingRequests(), .ownEntry,
        "No request is pending any more, and nothing should be kept of those that were. Something is.")
    }
  }
}
