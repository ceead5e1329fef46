extension Counterexample {
  /// An operation on a timeline.
  package struct Bar {
    package let operation: History<Model>.Operation
    package let text: String
    /// The ranks of the invocation and the response among those on the timeline.
    package let span: ClosedRange<Int>
    package let isInConflict: Bool
  }

  /// Returns the operations that conflict, and the latest others up to a total of `count`.
  package func bars(last count: Int) -> [Bar] {
    let conflict = conflict
    let excerpt = Excerpt(of: self, last: count, including: conflict)
    return excerpt.shown.map { index in
      let (start, end) = excerpt.span(of: index)
      return Bar(
        operation: operations[index], text: text(of: index), span: start...end, isInConflict: conflict.contains(index))
    }
  }

  /// Tells the conflict in its clients' words, such as `C1 wrote "old" to a, and then read no value from a.`
  package var narration: String {
    // If the closest order has no write, a read may have seen one that is still under way.
    let write = lastWrite ?? operations.lastIndex { !model.isRead($0.input, answering: $0.output) }
    let conflict = conflict.union([write ?? stuck]).sorted().map { operations[$0] }
    var story = ""
    for (position, operation) in conflict.enumerated() {
      let previous = position > 0 ? conflict[position - 1] : nil
      if let previous { story += previous.response ?? .max < operation.invocation ? ", and then " : ", and meanwhile " }
      if previous?.client != operation.client { story += "C\(operation.client) " }
      story += model.narrate(operation.input, answering: operation.output)
    }
    guard operations.count > conflict.count, lastWrite != nil else {
      return "\(story). No order of the calls explains that."
    }
    let closest = model.describe(state, for: operations[stuck].input)
    return "\(story). No order of the \(operations.count) calls explains that; in the closest, \(closest)."
  }

  /// The operation that produced the state at the dead end.
  private var lastWrite: Int? { order.last { !model.isRead(operations[$0].input, answering: operations[$0].output) } }

  /// The operations without a valid position, and those that fixed the state which contradicts them.
  private var conflict: Set<Int> {
    func precedes(_ index: Int) -> Bool { operations[index].response ?? .max < operations[stuck].invocation }
    // A concurrent write could have come later, unless an earlier operation has already observed it.
    let witness = lastWrite.map(precedes) == false ? order.last(where: precedes) : nil
    return Set([responding, stuck, lastWrite, witness].compactMap { $0 })
  }
}
