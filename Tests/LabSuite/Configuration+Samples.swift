import Vocabulary

extension Configuration {
  /// Configurations that S1 can be in: alone, with two voters, with a learner, removed, and two joint ones.
  package static let samples = [
    Configuration(voters: [1]), Configuration(voters: [1, 2, 3]), Configuration(voters: [1, 2], learners: [3]),
    Configuration(voters: [2, 3]), Configuration(groups: [[1, 2], [1, 3]]),
    Configuration(groups: [[1, 2, 3], [1, 2]], learners: [3]),
  ]
}
