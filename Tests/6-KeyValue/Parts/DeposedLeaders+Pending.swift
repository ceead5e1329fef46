import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// Component tests for `PendingRequests`. A request's *own entry* is the one that the leader appended for it, and not
/// another leader's entry at the same index.
extension DeposedLeaders {
  /// Describes a result of `remove` for a failure message.
  private func describeRemoved(_ client: ClientID?, _ number: UInt64?, _ isOwnEntry: Bool?) -> String {
    guard let client, let number, let isOwnEntry else { return "no request" }
    return "\(client)'s request \(number) with isOwnEntry \(isOwnEntry)"
  }

  @Test("A pending request matches only an entry with the same index and term", .graded("§8"))
  func ownEntry() {
    lab.inspect {
      var pending = PendingRequests()
      pending.add(1, number: 5, at: LogPosition(term: 2, index: 9))
      pending.add(2, number: 6, at: LogPosition(term: 2, index: 10))
      pending.add(3, number: 7, at: LogPosition(term: 2, index: 11))
      try expectThreeRequests(in: pending)

      // A client gets an entry's result only if `isOwnEntry` is true.
      let withoutRequest = pending.remove(at: 8, term: 2)
      try require(
        withoutRequest == nil, withoutRequest?.isOwnEntry == true ? .safety(.ownEntry) : .convention(.ownEntry),
        "Expected no pending request at index 8, but `remove` returned one.")

      let sameTerm = pending.remove(at: 9, term: 2)
      try require(
        sameTerm?.request.client == 1 && sameTerm?.request.number == 5 && sameTerm?.isOwnEntry == true,
        sameTerm?.isOwnEntry == true ? .safety(.ownEntry) : .progress(.ownEntry),
        """
        Expected C1's request 5 with isOwnEntry true, but got \
        \(describeRemoved(sameTerm?.request.client, sameTerm?.request.number, sameTerm?.isOwnEntry)). The request was \
        appended at 2.9, and the applied entry is 2.9.
        """)

      let newerTerm = pending.remove(at: 10, term: 3)
      try require(
        newerTerm?.request.client == 2 && newerTerm?.isOwnEntry == false,
        newerTerm?.isOwnEntry == true ? .safety(.ownEntry) : .convention(.ownEntry),
        """
        Expected C2's request 6 with isOwnEntry false, but got \
        \(describeRemoved(newerTerm?.request.client, newerTerm?.request.number, newerTerm?.isOwnEntry)). The request \
        was appended at 2.10, and the applied entry is 3.10.
        """)

      // A leader in a newer term can commit an entry from an older term.
      let olderTerm = pending.remove(at: 11, term: 1)
      try require(
        olderTerm?.request.client == 3 && olderTerm?.isOwnEntry == false,
        olderTerm?.isOwnEntry == true ? .safety(.ownEntry) : .convention(.ownEntry),
        """
        Expected C3's request 7 with isOwnEntry false, but got \
        \(describeRemoved(olderTerm?.request.client, olderTerm?.request.number, olderTerm?.isOwnEntry)). The request \
        was appended at 2.11, and the applied entry is 1.11.
        """)

      try require(
        pending == PendingRequests() && pending.remove(at: 9, term: 2) == nil, .convention(.ownEntry),
        "Expected `PendingRequests` to be empty after every request was removed, but some state remains.")
    }
  }

  /// Checks that three requests are pending, and that C1's is request 5.
  private func expectThreeRequests(in pending: PendingRequests) throws {
    try require(
      pending.count == 3 && pending.contains(1, number: 5), .convention(.ownEntry),
      """
      Expected 3 pending requests, including C1's request 5, but found \(pending.count), \
      \(pending.contains(1, number: 5) ? "including" : "not including") that request.
      """)
    for number in tracked([4, 6] as [UInt64]) {
      try require(
        !pending.contains(1, number: number), .convention(.ownEntry),
        "Expected only request 5 to be pending for C1, but `contains` is also true for request \(number).",
        advice: "Compare both the client and the request number.")
    }
  }

  @Test("A client's later request stays pending when an earlier one is answered", .graded("§8"))
  func laterRequest() {
    lab.inspect {
      var pending = PendingRequests()
      for index in tracked([12, 13] as [Index]) {
        pending.add(3, number: index.number, at: LogPosition(term: 3, index: index))
      }
      _ = pending.remove(at: 12, term: 3)
      try require(
        pending.contains(3, number: 13), .convention(.ownEntry),
        "Expected C3's request 13 to stay pending after its request 12 was removed, but it is no longer pending.",
        advice: "Removing a request must leave the same client's other requests alone.")
      _ = pending.remove(at: 13, term: 3)
      checkSetup(
        pending.count == 0,
        "Expected no pending request after `remove` at indexes 12 and 13, but found \(pending.count).")

      for index in tracked([7, 3, 5, 9, 8, 2, 6] as [Index]) {
        pending.add(1, number: index.number, at: LogPosition(term: 4, index: index))
      }
      let numbers = pending.removeAll().map { $0.number }
      try require(
        numbers == [2, 3, 5, 6, 7, 8, 9], .convention(.ownEntry),
        "Expected `removeAll` to return the requests in log order, but got \(numbers).",
        advice: "A Dictionary has no fixed iteration order.")
      try require(
        pending == PendingRequests(), .convention(.ownEntry),
        "Expected `PendingRequests` to be empty after `removeAll`, but some state remains.")

      try ExhaustiveChecks.pendingRequests()
    } whileOpen: {
      // While some of the lab's holes are still unfilled, check the calls that do not depend on them.
      try ExhaustiveChecks.pendingRequests()
    }
  }
}
