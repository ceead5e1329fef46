extension Optional {
  /// The wrapped value, which the solution's invariants guarantee.
  var required: Wrapped {
    get {
      guard let self else { preconditionFailure("expected a value of type \(Wrapped.self)") }
      return self
    }
    set { self = newValue }
  }
}
