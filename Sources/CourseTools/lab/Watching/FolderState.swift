import Course
import Foundation

/// A snapshot of the sizes and modification times of Swift files, which is used to detect saves.
struct FolderState: Equatable {
  /// The attributes that change when a file is saved.
  struct Stamp: Equatable {
    let size: Int
    let modified: Date
  }

  /// The files by their path in the checkout.
  var files: [String: Stamp] = [:]

  /// The files that were modified, created or deleted since an earlier snapshot, in alphabetical order.
  func changes(since earlier: FolderState) -> [String] {
    Set(files.keys).union(earlier.files.keys).filter { files[$0] != earlier.files[$0] }.sorted()
  }
}

extension Checkout {
  /// Takes a snapshot of the student's files for the given lessons, and of one lesson's tests.
  func labState(of lessons: [Lesson], andTestsOf tested: Lesson? = nil) -> FolderState {
    var state = FolderState()
    for folder in lessons.map(\.labFolder) + [tested?.testFolder].compactMap(\.self) {
      for file in swiftFiles(in: folder) {
        let path = "\(folder)/\(file)"
        // An editor that saves by renaming may have removed the file since it was listed.
        guard let attributes = try? FileManager.default.attributesOfItem(atPath: url(path).path) else { continue }
        state.files[path] = FolderState.Stamp(
          size: attributes[.size] as? Int ?? 0, modified: attributes[.modificationDate] as? Date ?? .distantPast)
      }
    }
    return state
  }
}
