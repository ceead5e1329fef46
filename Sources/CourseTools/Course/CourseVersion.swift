import Console
import Foundation

/// The version of the course, as recorded in student repositories, submissions, progress files and grade folders.
///
/// It increases with each release in which the same code can earn another mark, `lab` and the manifest expect something
/// new of each other, or a stored format changes: see `Notes/CHANGELOG.md`.
package struct CourseVersion: RawRepresentable, Codable, Comparable, Hashable, Sendable, CustomStringConvertible {
  package let rawValue: Int

  package init(rawValue: Int) { self.rawValue = rawValue }

  /// The data of versions 1 and 2 has no version field.
  package static let first = CourseVersion(rawValue: 1)
  package static let second = CourseVersion(rawValue: 2)
  package static let current = CourseVersion(rawValue: 7)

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

  /// The version that the text of `Package.swift` declares; nil before version 3.
  package init?(declaredIn manifest: String) {
    let declaration = manifest.lines.first { $0.hasPrefix("let courseVersion = ") }
    guard let number = declaration.flatMap({ Int($0.filter(\.isNumber)) }) else { return nil }
    self.init(rawValue: number)
  }

  /// Throws if a JSON document was written by a newer version. Call it before decoding the document.
  package static func rejectNewer(_ document: Data, named name: String) throws {
    guard let version = CourseVersion(recordedIn: document), version > current else { return }
    throw CommandError.environment(version.tooNewMessage(of: name))
  }

  /// The message for data of this version, if it is newer than the running program.
  package func tooNewMessage(of name: String) -> String {
    "\(name) is from a newer version of RaftLabs (\(self); this is version \(Self.current)). Update the course to use it"
  }
}

extension Checkout {
  /// The version of a checkout or a student repository; nil if it is not recognized.
  package var courseVersion: CourseVersion? {
    if let version = try? CourseVersion(declaredIn: text(of: "Package.swift")) { return version }
    // Earlier manifests have no version. Only the first release has the module `Seal`.
    if exists("Sources/Seal") { return .first }
    return exists("Sources/Course") ? .second : nil
  }
}
