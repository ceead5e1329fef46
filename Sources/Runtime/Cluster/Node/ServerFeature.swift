/// A feature of a lesson's server. Each feature includes the ones before it.
///
/// Data folders and greetings identify a server type by its lesson's number. This type maps it to features.
package enum ServerFeature: Int, CaseIterable {
  // The raw value is the lesson that introduces the feature.
  case elections = 1
  case entries = 2
  case snapshots = 4
  case membership = 5
  /// Learners and leadership transfer.
  case learners = 7

  /// The lesson that introduces the feature.
  package var lesson: Int { rawValue }

  /// The last feature of a lesson's server. Servers for which it is the same store the same kinds of data.
  package init(ofLesson lesson: Int) { self = Self.allCases.last { $0.isSupported(byLesson: lesson) } ?? .elections }

  /// Whether a lesson's server has the feature.
  package func isSupported(byLesson lesson: Int) -> Bool { lesson >= self.lesson }
}
