import Cluster
import Console

extension Arguments {
  /// The password in the file that `--password-file` names, if it is given.
  func password() throws -> Password? {
    guard let path = text("--password-file") else { return nil }
    do throws(ClusterFailure) {
      return try Password(contentsOfFile: path)
    } catch {
      throw CommandError.usage(error.description)
    }
  }
}
