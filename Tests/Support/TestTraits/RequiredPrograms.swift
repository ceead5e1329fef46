import Foundation
import Testing

extension Trait where Self == ConditionTrait {
  /// Skips a test unless these programs are on the PATH. Only Swift and the standard shell utilities may be assumed.
  package static func requires(_ programs: String...) -> Self {
    let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
    let missing = programs.first { name in
      !folders.contains { FileManager.default.isExecutableFile(atPath: "\($0)/\(name)") }
    }
    return .enabled(if: missing == nil, "\(missing ?? "") is not installed")
  }
}
