import Vocabulary

/// How one timer has changed after a host has performed all of an event's effects.
enum TimerChange: Hashable {
  /// The timer is neither armed nor canceled.
  case none
  /// The timer is armed or restarted with a duration from this range.
  case restarted(ClosedRange<Duration>)
  /// The timer is canceled.
  case stopped
}

extension TimerChange: CustomStringConvertible {
  var description: String {
    switch self {
    case .none: "left unchanged"
    case .restarted(let range): "armed for \(range.lowerBound) to \(range.upperBound)"
    case .stopped: "canceled"
    }
  }
}

extension Effects {
  /// Returns how these effects change the given timer.
  func change(of timer: Timer) -> TimerChange {
    var change = TimerChange.none
    for effect in list {
      switch effect {
      case .arm(timer, let range): change = .restarted(range)
      case .disarm(timer): change = .stopped
      default: break
      }
    }
    return change
  }

  /// The messages that these effects send, in order.
  var sent: [(message: Message, receiver: ServerID)] {
    list.compactMap { effect in
      guard case .send(let message, let receiver) = effect else { return nil }
      return (message, receiver)
    }
  }
}
