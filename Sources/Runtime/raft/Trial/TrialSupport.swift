import Cluster

// The faults and actions that a trial can use with a lesson's servers.

extension TrialCluster.Fault {
  /// Why a lesson's servers do not support the fault; nil if they do.
  func refusal(inLesson lesson: Int) -> String? {
    let feature: ServerFeature =
      switch self {
      // Leadership transfer belongs to the same lesson as learners.
      case .transfer: .learners
      case .removal: .membership
      default: .entries
      }
    return feature.refusal(of: rawValue, inLesson: lesson)
  }
}

extension TrialOperator.Action {
  /// Why a lesson's servers do not support the action; nil if they do.
  func refusal(inLesson lesson: Int) -> String? {
    // After an action, the replicas are compared by transferring leadership to each.
    if let reason = ServerFeature.learners.refusal(of: "an operator action", inLesson: lesson) { return reason }
    // Backups need the course's storage format, not one that a student has designed.
    let needsBackup = self == .backup || self == .restore
    return LessonServers.hasOwnFormat && needsBackup ? OwnFormat.refusal(of: rawValue) : nil
  }
}

extension ServerFeature {
  /// The message for something that needs this feature; nil if the lesson has it.
  func refusal(of subject: String, inLesson lesson: Int) -> String? {
    isSupported(byLesson: lesson)
      ? nil : "\(subject) requires lesson \(self.lesson), but the servers run lesson \(lesson)"
  }
}
