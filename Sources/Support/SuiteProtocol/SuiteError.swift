/// Invalid input to a suite, with a message for the user.
package struct SuiteError: Error, Equatable, CustomStringConvertible {
  package let description: String
}
