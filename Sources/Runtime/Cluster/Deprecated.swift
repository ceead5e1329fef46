/// The former name of `NodeConfiguration`.
@available(*, deprecated, renamed: "NodeConfiguration")
public typealias NodePlan = NodeConfiguration

/// The former name of `RedisStore`.
@available(*, deprecated, renamed: "RedisStore")
public typealias CountingStore = RedisStore

extension Administrator {
  /// The former name of `init(at:timeout:)`.
  @available(*, deprecated, renamed: "init(at:timeout:)")
  @_disfavoredOverload
  public init(at address: Address, patience: Duration = .seconds(90)) throws(ClusterFailure) {
    try self.init(at: address, timeout: patience)
  }

  /// The former name of `init(at:password:timeout:)`.
  @available(*, deprecated, renamed: "init(at:password:timeout:)")
  @_disfavoredOverload
  public init(at address: Address, password: Password?, patience: Duration = .seconds(90)) throws(ClusterFailure) {
    try self.init(at: address, password: password, timeout: patience)
  }
}
