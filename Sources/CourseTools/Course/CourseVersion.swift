import Console
import Foundation

/// The version of the course, as recorded in student repositories, submissions, progress files and grade folders.
///
/// It increases when one of these formats or the folder layout changes: see `Notes/reference/formats.md`.
package struct CourseVersion: RawRepresentable, Codable, Comparable, Hashable, Sendable, CustomStringConvertible {
  package let rawValue: Int

  package init(rawValue: Int) { self.rawValue = rawValue }

  /// Release a69725d. Its data has no version field.
  package static let first = CourseVersion(rawValue: 1)
  /// Release cd285d9e. Its data has no version field either.
  package static let second = CourseVersion(rawValue: 2)
  package static let current = CourseVersion(rawValue: 4)

  package var description: String { "\(rawValue)" }

  package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension CourseVersion {
  private struct Header: Decodable {
    let courseVersion: CourseVersion?
  }

  /// The field `courseVersion` of a JSON document; nil if the document has none, or is not JSON.
  ///
  /// No other field is decoded, because a newer version may have changed any of them.
  package init?(recordedIn document: Data) {
    guard let version = (try? JSONDecoder().decode(Header.self, from: document))?.courseVersion else { return nil }
    self = version
  }

  /// Throws if a JSON document was written by a newer version. Call it before decoding the document.
  package static func refuseNewer(_ document: Data, named name: String) throws {
    guard let version = CourseVersion(recordedIn: document), version > current else { return }
    throw CommandError.environment(version.refusal(of: name))
  }

  /// The message for data of this version, if it is newer than the running program.
  package func refusal(of name: String) -> String {
    "\(name) is from a newer version of RaftLabs (\(self); this is version \(Self.current)). Update the course to use it"
  }
}

extension Checkout {
  /// The version of a checkout or a student repository; nil if it is not recognized.
  package var courseVersion: CourseVersion? {
    let number = (try? text(of: "Package.swift"))?.lines.first { $0.hasPrefix("let courseVersion = ") }
    if let number = number.flatMap({ Int($0.filter(\.isNumber)) }) { return CourseVersion(rawValue: number) }
    // Earlier manifests have no version. Only the first release has the module `Seal`.
    return exists("Sources/Seal") ? .first : exists("Sources/Course") ? .second : nil
  }
}
