import Vocabulary

// Former names of this suite's helpers, which students' own tests may still call.

extension SessionLimits {
  @available(swift, deprecated: 7, renamed: "summary")
  var inWords: String { summary }
}
