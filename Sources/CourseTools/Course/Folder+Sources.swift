import Foundation

/// The files that SwiftPM compiles into a target. The grader applies the same rule to the paths in an archive, where it
/// cannot ask SwiftPM.
extension FolderProtocol {
  /// The sources of the target in a folder, in alphabetical order, relative to that folder. Links are followed.
  package func swiftFiles(in folder: String) -> [String] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: url(folder).path)) ?? []
    return names.filter { !$0.isIgnoredBySwiftPM }.flatMap { name in
      let path = "\(folder)/\(name)"
      if isFolder(path) { return swiftFiles(in: path).map { "\(name)/\($0)" } }
      return name.hasSuffix(".swift") && exists(path) ? [name] : []
    }.sorted()
  }

  /// The same files with their texts, by their paths relative to `root`.
  package func sources(in folder: String) throws -> [(path: String, text: String)] {
    try swiftFiles(in: folder).map { ("\(folder)/\($0)", try text(of: "\(folder)/\($0)")) }
  }
}

extension String {
  /// Whether a file or folder with this name contributes no sources: it is hidden, or is one of Xcode's bundles.
  package var isIgnoredBySwiftPM: Bool { hasPrefix(".") || bundleExtensions.contains(where: hasSuffix) }
}

private let bundleExtensions = [
  ".playground", ".xcodeproj", ".xcworkspace", ".docc", ".xcassets", ".xcstrings", ".xcdatamodel", ".xcdatamodeld",
  ".xcmappingmodel", ".nib", ".xib", ".storyboard", ".metal",
]
