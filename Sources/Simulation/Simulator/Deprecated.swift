import Vocabulary

/// The former name of `Workload`.
@available(*, deprecated, renamed: "Workload")
public typealias CallPlan = Workload

extension Trace {
  /// The former name of `Activity`.
  @available(*, deprecated, renamed: "Activity")
  public typealias Happening = Activity
}

extension Trace.Record {
  /// The former name of `activity`.
  @available(*, deprecated, renamed: "activity")
  public var happening: Trace.Activity { activity }
}

extension Link {
  /// The former name of `maxDelay`.
  @available(*, deprecated, renamed: "maxDelay")
  public var longestDelay: Duration {
    get { maxDelay }
    set { maxDelay = newValue }
  }
}

extension FaultMix {
  /// The former name of `interval`.
  @available(*, deprecated, renamed: "interval")
  public var quiet: ClosedRange<Duration> {
    get { interval }
    set { interval = newValue }
  }
}

extension Network {
  /// The former name of `reconnect(_:to:)`.
  @available(*, deprecated, renamed: "reconnect(_:to:)")
  public mutating func mend(_ client: ClientID, to group: ServerSet) { reconnect(client, to: group) }

  /// The former name of `reconnect(from:to:)`.
  @available(*, deprecated, renamed: "reconnect(from:to:)")
  public mutating func mend(from senders: ServerSet, to receivers: ServerSet) {
    reconnect(from: senders, to: receivers)
  }
}

extension World {
  /// The former name of `ServerFault`.
  @available(*, deprecated, renamed: "ServerFault")
  public typealias Blow = ServerFault

  /// The former name of `drawInterval(in:)`.
  @available(*, deprecated, renamed: "drawInterval(in:)")
  public mutating func quiet(in mix: FaultMix) -> Duration { drawInterval(in: mix) }

  /// The former name of `reconnect(_:to:)`.
  @available(*, deprecated, renamed: "reconnect(_:to:)")
  public mutating func mend(_ client: ClientID, to group: ServerSet) { reconnect(client, to: group) }

  /// The former name of `reconnect(from:to:)`.
  @available(*, deprecated, renamed: "reconnect(from:to:)")
  public mutating func mend(from senders: ServerSet, to receivers: ServerSet) {
    reconnect(from: senders, to: receivers)
  }
}

extension Simulation {
  /// The former name of `inject(_:from:to:)`.
  @available(*, deprecated, renamed: "inject(_:from:to:)")
  public mutating func hand(_ message: Message, from sender: ServerID, to receiver: ServerID) -> Step? {
    inject(message, from: sender, to: receiver)
  }

  /// The former name of `setWorkload(_:)`.
  @available(*, deprecated, renamed: "setWorkload(_:)")
  public mutating func setPlan(_ plan: Workload?) { setWorkload(plan) }
}
