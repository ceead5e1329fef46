// Former names, which solutions for earlier releases use. Swift 6 accepts them without a warning.

extension Index {
  /// The former name of `intValue`.
  @available(swift, deprecated: 7, renamed: "intValue")
  public var place: Int { intValue }
}

extension DiskImage {
  /// The former name of `savedState`.
  @available(swift, deprecated: 7, renamed: "savedState")
  public var kept: PersistentState {
    get { savedState }
    set { savedState = newValue }
  }

  /// The former name of `init(savedState:files:)`.
  @available(swift, deprecated: 7, renamed: "init(savedState:files:)")
  @_disfavoredOverload
  public init(kept: PersistentState = PersistentState(), files: [String: [UInt8]] = [:]) {
    self.init(savedState: kept, files: files)
  }
}

extension SnapshotSettings {
  /// The former name of `maxLogSize`.
  @available(swift, deprecated: 7, renamed: "maxLogSize")
  public var largestLog: Int {
    get { maxLogSize }
    set { maxLogSize = newValue }
  }

  /// The former name of `init(interval:chunkSize:maxLogSize:)`.
  @available(swift, deprecated: 7, renamed: "init(interval:chunkSize:maxLogSize:)")
  @_disfavoredOverload
  public init(interval: Int? = 1 << 22, chunkSize: Int = 1 << 16, largestLog: Int = 1 << 28) {
    self.init(interval: interval, chunkSize: chunkSize, maxLogSize: largestLog)
  }
}

extension Compaction {
  /// The former name of `maxSnapshotSize`.
  @available(swift, deprecated: 7, renamed: "maxSnapshotSize")
  public static let largestSnapshot = maxSnapshotSize
}

extension MembershipSettings {
  /// The former name of `timeoutHeartbeats`.
  @available(swift, deprecated: 7, renamed: "timeoutHeartbeats")
  public var patience: Int {
    get { timeoutHeartbeats }
    set { timeoutHeartbeats = newValue }
  }

  /// The former name of `init(method:rounds:timeoutHeartbeats:)`.
  @available(swift, deprecated: 7, renamed: "init(method:rounds:timeoutHeartbeats:)")
  @_disfavoredOverload
  public init(method: Method = .jointConsensus, rounds: Int = 10, patience: Int = 20) {
    self.init(method: method, rounds: rounds, timeoutHeartbeats: patience)
  }
}

extension ServiceSettings {
  /// The former name of `maxRetryTimeout`.
  @available(swift, deprecated: 7, renamed: "maxRetryTimeout")
  public var longestRetry: Duration {
    get { maxRetryTimeout }
    set { maxRetryTimeout = newValue }
  }

  /// The former name of `init(sessions:pendingRequests:retry:maxRetryTimeout:attempts:)`.
  @available(swift, deprecated: 7, renamed: "init(sessions:pendingRequests:retry:maxRetryTimeout:attempts:)")
  @_disfavoredOverload
  public init(
    sessions: SessionLimits = SessionLimits(), pendingRequests: Int = 1000,
    retry: ClosedRange<Duration> = .milliseconds(100) ... .milliseconds(200), longestRetry: Duration = .seconds(1),
    attempts: Int? = nil
  ) {
    self.init(
      sessions: sessions, pendingRequests: pendingRequests, retry: retry, maxRetryTimeout: longestRetry,
      attempts: attempts)
  }
}

extension ReadSettings {
  /// The former name of `Mode`.
  @available(swift, deprecated: 7, renamed: "Mode")
  public typealias Way = Mode

  /// The former name of `mode`.
  @available(swift, deprecated: 7, renamed: "mode")
  public var way: Mode {
    get { mode }
    set { mode = newValue }
  }

  /// The former name of `init(mode:clockDrift:)`.
  @available(swift, deprecated: 7, renamed: "init(mode:clockDrift:)")
  @_disfavoredOverload
  public init(way: Mode = .readIndex, clockDrift: Int = 10) { self.init(mode: way, clockDrift: clockDrift) }
}
