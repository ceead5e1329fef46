import Console
import Foundation

/// Swift Testing's own JSON event stream, from a process that ran one of the student's tests.
///
/// Such a test need not use the course's harness, so only this stream has its start, its end and its expectations.
struct TestingRecords {
  private struct Record: Decodable {
    let payload: Payload
  }

  /// A test's declaration, or an event.
  private struct Payload: Decodable {
    let kind: String
    let name: String?
    let displayName: String?
    let sourceLocation: Location?
    let instant: Instant?
    let issue: Issue?
    let messages: [Message]?
  }

  private struct Location: Decodable {
    let filePath: String
    let line: Int
  }

  private struct Instant: Decodable {
    let absolute: Double
  }

  private struct Issue: Decodable {
    let isFailure: Bool
    let sourceLocation: Location?
  }

  private struct Message: Decodable {
    let text: String
  }

  private static let maxOutputLines = 30

  private let payloads: [Payload]
  private let package: URL

  /// The arguments that make a test process write the stream, and print nothing but the test's own output.
  static func arguments(writingTo file: URL) -> [String] {
    ["--event-stream-output-path", file.path, "--event-stream-version", "6.3", "--verbosity", "\(Int.min)"]
  }

  /// Decodes the complete lines of a stream.
  init(_ text: String, of package: URL) throws {
    self.package = package
    payloads = try EventStreamText(text).lines.map { line in
      guard let record = try? JSONDecoder().decode(Record.self, from: Data(line.utf8)) else {
        throw CommandError.environment("cannot parse an event of Swift Testing: \(line.prefix(200))")
      }
      return record.payload
    }
  }

  /// Completes the harness's events, so that they describe a test like the course's. A disabled test has none.
  func events(of test: String, around harness: [SuiteEvent], output: String) -> [SuiteEvent] {
    guard let declaration = all("function").first, all("testSkipped").isEmpty else { return [] }
    let lines = output.trimmingCharacters(in: .newlines).lines
    let printed = ((lines.count > Self.maxOutputLines ? ["…"] : []) + lines.suffix(Self.maxOutputLines))
      .joined(separator: "\n")
    let title = declaration.displayName ?? declaration.name ?? test
    let location = declaration.sourceLocation.map(fileAndLine) ?? ""
    var events = [.began(title: title, points: 0, section: "", location: location)] + harness.map(\.payload)
    events += payloads.filter { $0.issue?.isFailure == true }.map { .failed(failure($0, printed: printed)) }
    if let start = all("runStarted").first?.instant, let end = all("runEnded").first?.instant {
      events += [.printed(printed), .ended(seconds: end.absolute - start.absolute)]
    } else if !isInRun(after: harness) {
      // The process ended in the test's own code, which must not be blamed on the last seed.
      events.append(.run(.direct))
    }
    return events.map { SuiteEvent($0, of: test) }
  }

  private func isInRun(after events: [SuiteEvent]) -> Bool {
    switch events.last?.payload {
    case .run, .spinning, .stopped: true
    default: false
    }
  }

  private func all(_ kind: String) -> [Payload] { payloads.filter { $0.kind == kind } }

  private func fileAndLine(_ location: Location) -> String {
    "\(PathShortener(package).relativePath(of: location.filePath) ?? location.filePath):\(location.line)"
  }

  private func failure(_ event: Payload, printed: String) -> Failure {
    let headline = (event.messages ?? []).map(\.text).joined(separator: "; ")
    let check = event.issue?.sourceLocation.map(fileAndLine)
    let parts = [headline, check.map { "Check: \($0)" }, printed.isEmpty ? nil : "Your code printed:\n\(printed)"]
    var failure = Failure(
      property: Failure.expectation, section: "", headline: headline,
      report: parts.compactMap(\.self).joined(separator: "\n\n"))
    failure.check = check
    failure.diagnosis = Diagnosis()
    failure.diagnosis?.printed = printed
    return failure
  }
}
