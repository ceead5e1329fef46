import Console
import Course

/// The part of a file that a bug hunt shows.
///
/// The file is cut between declarations, at places that do not depend on the bug. An excerpt that was centered on the
/// bug would give it away.
struct HuntExcerpt {
  /// The lines, without hole markers.
  let lines: [String]
  /// The faulty lines, counted from 1 within the excerpt.
  let faulty: ClosedRange<Int>

  /// The minimum length of an excerpt, unless the whole file is shorter.
  static let minLines = 30

  /// - Parameter bug: the faulty lines of the text, counted from 1.
  init(of text: String, around bug: ClosedRange<Int>) {
    let all = text.linesWithoutMarkers
    let original = text.lines
    func index(ofLine line: Int) -> Int { original.prefix(line - 1).count { !HoleMarkers.isMarker($0) } }
    let first = index(ofLine: bug.lowerBound)
    let last = index(ofLine: bug.upperBound)
    var boundaries = [0]
    for index in all.indices.dropLast(Self.minLines) where index >= boundaries[boundaries.count - 1] + Self.minLines {
      if all[index - 1].isEmpty, all[index].indentation.count <= 2 { boundaries.append(index) }
    }
    let start = boundaries.last { $0 <= first } ?? 0
    lines = Array(all[start..<(boundaries.first { $0 > last } ?? all.count)])
    faulty = (first - start + 1)...(last - start + 1)
  }
}
