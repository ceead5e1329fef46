import TestTraits
import Testing

@testable import book

@Suite("Markdown", .deadline)
struct MarkdownTests {
  private let markdown = Markdown(
    references: References(of: [], documents: ["Notes/reference/host.md": References.Document(page: "host.html")]))

  @Test(
    "a figure becomes an image, and any other image becomes its description",
    arguments: [
      ("![Two *\"logs\"*\nagree](figures/a.svg)", "<img src=\"figure-a.svg\" alt=\"Two *&quot;logs&quot;* agree\">"),
      ("Look! [Logs](figures/a.svg)", "Look! <a href=\"figure-a.svg\">Logs</a>"),
      (
        "![Logs](b.svg)",
        "Logs (<code>b.svg</code>)<span data-warning=\"Notes/a.md: the link to b.svg leads to no file\"></span>"
      ),
      ("![Logs](https://example.org/a.svg)", "<a href=\"https://example.org/a.svg\">Logs</a>"),
    ])
  func images(text: String, html: String) {
    let references = References(of: [], documents: ["Notes/figures/a.svg": References.Document(page: "figure-a.svg")])
    #expect(Markdown(references: references).at("Notes/a.md").markup(of: text).text == "<p>\(html)</p>")
  }

  @Test(
    "Markdown is converted to HTML",
    arguments: [
      ("One\nparagraph.\n\nAnother.", "<p>One paragraph.</p>\n<p>Another.</p>"),
      ("## The *idea*", "<h2 id=\"the-idea\">The <em>idea</em></h2>"),
      ("- a\n- b\n  c", "<ul><li>a</li>\n<li>b c</li></ul>"),
      ("9. a\n10. b", "<ol><li>a</li>\n<li>b</li></ol>"),
      ("- a\n  - b", "<ul><li><p>a</p>\n<ul><li>b</li></ul></li></ul>"),
      ("```\na < b\n```\nc", "<pre class=\"verbatim\" tabindex=\"0\">a &lt; b</pre>\n<p>c</p>"),
      (
        "| a | b |\n| --- | --- |\n| `x \\| y` | **c** |",
        "<div class=\"wide\" tabindex=\"0\"><table><tr><th>a</th>\n<th>b</th></tr>"
          + "<tr><td><code>x | y</code></td>\n<td><strong>c</strong></td></tr></table></div>"
      ),
      (
        "See [the page](host.md) and `host.md`.",
        "<p>See <a href=\"host.html\">the page</a> and <code><a href=\"host.html\">host.md</a></code>.</p>"
      ),
      ("[a](mailto:b)", "<p><a href=\"mailto:b\">a</a></p>"),
      ("<details>\na\n\n</details>", "<details>\n<p>a</p>\n</details>"),
      ("See <https://a.b>, or b\n#66](x).", "<p>See <a href=\"https://a.b\">https://a.b</a>, or b #66](x).</p>"),
      ("`<b>` & \"c\"", "<p><code>&lt;b&gt;</code> &amp; &quot;c&quot;</p>"),
    ])
  func html(text: String, html: String) {
    #expect(markdown.markup(of: text).text == html)
  }
}
