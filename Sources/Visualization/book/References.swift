import Console
import Course

/// An index from the names and paths that a text can mention to their addresses in the book.
struct References {
  /// A Markdown file, a figure or a folder that the book publishes.
  struct Document {
    let page: String
    /// The element IDs on the page, keyed by the anchors that Markdown links use.
    var anchors: [String: String] = [:]
  }

  /// The top-level types, keyed by name.
  private(set) var types: [String: String] = [:]
  /// The Swift files, keyed by name. Ambiguous names are omitted.
  private(set) var files: [String: String] = [:]
  /// The types of the lessons and of `Vocabulary`. Only these are linked from prose. The values are their paths.
  private var lessonTypePaths: [String: String] = [:]
  /// The scenarios that several lessons' tests call, keyed by the token `.name`.
  private(set) var scenarios: [String: String] = [:]
  /// The tests of each lesson, keyed by `Suite/function`.
  private var tests: [Lesson: [String: String]] = [:]
  /// The Swift files and their pages, keyed by path.
  private(set) var sources: [String: (page: SourcePage, file: AnnotatedFile)] = [:]
  /// The known bugs, keyed by their lesson's folder in the zoo and by their ID.
  var bugs: [String: [String: String]] = [:]
  /// The pages that reader's mode changes: those of the lessons and of the scenarios.
  var codePages: Set<String> = []
  /// Where the files without a page are.
  var checkout: Checkout?
  var repository: Repository?
  /// The documents, keyed by path.
  private var documents: [String: Document] = [:]

  /// Creates an empty index.
  init() {}

  /// Indexes the declarations on the given pages. All paths are relative to the package.
  init(of sources: [SourcePage], documents: [String: Document]) {
    self.documents = documents
    var names: [String: [String]] = [:]
    for source in sources {
      for file in source.files {
        names[file.name, default: []].append(source.address(of: file))
        self.sources[file.path] = (source, file)
        for passage in file.passages { add(passage, of: file, in: source) }
      }
    }
    files = names.filter { $0.value.count == 1 }.compactMapValues(\.first)
  }

  private mutating func add(_ passage: AnnotatedFile.Passage, of file: AnnotatedFile, in source: SourcePage) {
    let address = source.address(of: passage, in: file)
    for declaration in passage.declarations {
      if source.isTestSuite, let lesson = source.lesson, declaration.keyword == "func" {
        let suite = file.name.prefix { $0 != "." && $0 != "+" }
        tests[lesson, default: [:]]["\(suite)/\(declaration.name)"] = address
        if suite == "Scenarios", scenarios[".\(declaration.name)"] == nil {
          scenarios[".\(declaration.name)"] = address
        }
      } else if source.isTestSuite, declaration.keyword == "typealias" {
        // Each lesson's tests define their own aliases, such as `Cluster`.
        continue
      } else if declaration.isType, declaration.owners.isEmpty, types[declaration.name] == nil {
        types[declaration.name] = address
        if source.lesson != nil || Layout.module(containing: file.path) == "Vocabulary" {
          lessonTypePaths[declaration.name] = file.path
        }
      }
    }
  }

  /// Returns the address of the type, member, file, note or test that a code span names, if any.
  func address(quoting code: String, in lesson: Lesson?) -> String? {
    if let file = files[code] { return file }
    if lessonTypePaths[code] != nil { return types[code] }
    if let path = lessonTypePaths[String(code.prefix { $0 != "." })] { return address(of: code, in: path) }
    return document(endingIn: code)?.page ?? lesson.flatMap { tests[$0]?[code] }
  }

  /// Returns the address of a Markdown link's target, or nil if the target is a file that is not in the book.
  ///
  /// An anchor that does not exist on the target's page is dropped, so the link leads to the top of the page.
  ///
  /// - Parameter origin: the path of the file that contains the link, or nil if the text is not from a file.
  func address(of target: String, from origin: String?) -> String? {
    if ["http://", "https://", "mailto:"].contains(where: target.hasPrefix) { return target }
    let relative = String(target.prefix { $0 != "#" })
    let anchor = String(target.dropFirst(relative.count + 1))
    guard let origin else { return document(endingIn: relative)?.address(of: anchor) }
    guard let path = Self.resolve(relative, from: origin) else { return nil }
    return documents[path]?.address(of: anchor) ?? sources[path].map { $0.page.address(of: $0.file) }
  }

  /// Whether the site shows the declarations or the known bugs of a file.
  func hasMembers(_ path: String) -> Bool { sources[path] != nil || knownBugs(in: path) != nil }

  /// Returns the address of a declaration or a known bug in a file.
  func address(of name: String, in path: String) -> String? {
    guard let (page, file) = sources[path] else { return knownBugs(in: path)?[name] }
    return file.passages(declaring: name).first.map { page.address(of: $0, in: file) }
  }

  /// Returns the address of the passage that contains a 1-based line of a file.
  func address(ofLine line: Int, in path: String) -> String? {
    guard let (page, file) = sources[path] else { return nil }
    return file.passages.first { $0.lines.contains(line) }.map { page.address(of: $0, in: file) }
  }

  private func knownBugs(in path: String) -> [String: String]? {
    path.hasSuffix(".bugs") ? bugs.first { path.hasPrefix($0.key + "/") }?.value : nil
  }

  /// Resolves a path relative to the file at `origin`. Returns nil if the result is outside the package.
  static func resolve(_ relative: String, from origin: String) -> String? {
    if relative.isEmpty { return origin }
    var components: [Substring] = Array(origin.split(separator: "/").dropLast())
    for component in relative.split(separator: "/") where component != "." {
      if component != ".." {
        components.append(component)
      } else if components.popLast() == nil {
        return nil
      }
    }
    return components.joined(separator: "/")
  }

  /// Returns the document whose path ends with the given components, if there is exactly one.
  private func document(endingIn path: String) -> Document? {
    guard path.hasSuffix(".md") else { return nil }
    let suffix = "/" + path.replacing("../", with: "")
    let matches = documents.filter { "/\($0.key)".hasSuffix(suffix) }
    return matches.count == 1 ? matches.first?.value : nil
  }
}

extension References.Document {
  fileprivate func address(of anchor: String) -> String {
    guard let id = anchors[anchor] else { return page }
    return "\(page)#\(id)"
  }
}
