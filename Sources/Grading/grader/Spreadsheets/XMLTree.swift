import Foundation

#if canImport(FoundationXML)
  import FoundationXML
#endif

/// An XML element with its descendants. Namespace prefixes are dropped from all names.
///
/// On Linux, `XMLDocument` accepts malformed XML and crashes on an empty file, so this uses `XMLParser`.
struct XMLTree {
  fileprivate(set) var name = ""
  fileprivate(set) var attributes: [String: String] = [:]
  fileprivate(set) var text = ""
  fileprivate var children: [XMLTree] = []

  /// The descendants at a path of element names.
  subscript(path: String...) -> [XMLTree] {
    path.reduce([self]) { parents, name in parents.flatMap { $0.children.filter { $0.name == name } } }
  }
}

extension XMLTree {
  /// The root element of a document; nil if the document is not well formed.
  init?(parsing bytes: [UInt8]) {
    let builder = TreeBuilder()
    let parser = XMLParser(data: Data(bytes))
    parser.delegate = builder
    guard parser.parse(), builder.open.count == 1, let root = builder.open[0].children.first else { return nil }
    self = root
  }
}

private final class TreeBuilder: NSObject, XMLParserDelegate {
  /// The document, followed by the elements that have not ended yet.
  var open = [XMLTree()]

  func parser(
    _ parser: XMLParser, didStartElement name: String, namespaceURI: String?, qualifiedName: String?,
    attributes: [String: String]
  ) {
    func local(_ name: String) -> String { String(name.split(separator: ":").last ?? "") }
    open.append(XMLTree(name: local(name), attributes: Dictionary(attributes.map { (local($0), $1) }) { $1 }))
  }

  func parser(_ parser: XMLParser, foundCharacters text: String) { open[open.count - 1].text += text }

  func parser(_ parser: XMLParser, didEndElement name: String, namespaceURI: String?, qualifiedName: String?) {
    let element = open.removeLast()
    open[open.count - 1].children.append(element)
  }
}
