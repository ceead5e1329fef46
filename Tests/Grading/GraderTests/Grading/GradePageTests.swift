import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("HTML grade reports", .deadline)
struct GradePageTests {
  @Test("a page shows the total, every test, the compiler output, the remarks and the replay commands")
  func showsAllResults() {
    let page = GradePage(grade: SampleGrades.alice).html
    for part in [
      "<h1>alice</h1>", "<p class=\"total\">Mark: 33.33 of 100</p>", "A.swift:1:1: error: what?",
      "notes.txt was left out", "the run took 4000 MiB of memory", "Votes/late: what it is about</h3>",
      "S1 becomes leader of term 2 with the votes of {S1}", "<pre>S1  S2  S3\no─────&gt;</pre>",
      "Failed on: 3 servers with seed 18446744073709551615, 5 servers with seed 7.",
      "<pre>swift run lab replay 1 Votes/late --servers 3 --seed 18446744073709551615</pre>",
    ] { #expect(page.contains(part), "\(part)") }
    // The table's rows, with each HTML tag replaced by a bar.
    let rows = page.lines.filter { $0.hasPrefix("<tr><td class=") }.map { $0.replacing(/<[^>]+>/, with: "|") }
    #expect(
      rows == [
        "||ok||3 of 3||20||0.13 s||FirstLeader/isElected||what it is about |§5.2|||",
        "||FAIL||0 of 2||20||1.50 s|||Votes/late|||what it is about |§5.2|||",
      ])
  }

  @Test("every link within a page has a target", arguments: SampleGrades.all)
  func linksHaveTargets(grade: SubmissionGrade) {
    let page = GradePage(grade: grade).html
    for link in page.matches(of: /href="#([^"]*)"/) { #expect(page.contains("id=\"\(link.1)\""), "\(link.1)") }
  }

  @Test("a command at the end of the report is not repeated")
  func showsReplayCommandOnce() {
    var test = SampleGrades.failed("Votes/late", of: 2, "two leaders")
    test.report = "To replay this failure:\n  \(test.replay ?? "")"
    let grade = SubmissionGrade(submission: "a", digest: "", labs: [SampleGrades.lab(1, .reference, [test])])
    #expect(GradePage(grade: grade).html.ranges(of: "To replay this failure").count == 1)
    #expect(test.fullReport.ranges(of: "To replay this failure").count == 1)
  }

  @Test("text from a submission is escaped")
  func escapesSubmittedText() throws {
    for page in [
      GradePage(grade: SampleGrades.mallory).html, OverviewPage(gradebook: Gradebook(SampleGrades.all)).html,
    ] {
      #expect(!page.contains("<script"))
      #expect(page.contains("&lt;script&gt;alert(&#39;1&#39;)&lt;/script&gt;&amp;amp;"))
      #expect(!page.unicodeScalars.contains { ["\u{1B}", "\0", "\u{FFFE}"].contains($0) })
      // Every "<" must start one of the page's own tags.
      let knownTag =
        /<\/?(?:!DOCTYPE html|html|head|meta|title|style|body|h[123]|p|b|a|span|pre|div|table|tr|t[hd]|ul|li)\b/
      let tagCount = page.matches(of: knownTag).count + page.matches(of: /<\/?(?:code|details|summary)>/).count
      #expect(page.unicodeScalars.count { $0 == "<" } == tagCount)
    }
  }

  @Test("a page is self-contained and has no scripts")
  func isSelfContained() {
    for page in [GradePage(grade: SampleGrades.alice).html, OverviewPage(gradebook: Gradebook(SampleGrades.all)).html] {
      #expect(page.contains("content=\"default-src 'none'; style-src 'unsafe-inline'\""))
      for part in ["<link", "<img", "<script", "src=", "url(", "@import", "http:", "https:"] {
        #expect(!page.contains(part), "\(part)")
      }
    }
  }

  @Test("long text is truncated in the middle, with a note of how much was omitted")
  func truncatesLongText() {
    let page = GradePage(grade: SampleGrades.mallory).html
    #expect(page.unicodeScalars.count < 30_000)
    #expect(page.contains("characters omitted …"))
    let text = String(repeating: "a", count: 60) + String(repeating: "b", count: 40)
    #expect(text.excerpt(of: 100) == text)
    #expect(text.excerpt(of: 40) == "\(text.prefix(30))\n\n… 60 characters omitted …\n\n\(text.suffix(10))")
  }

  @Test("the overview lists each submission with its points per lab, its total and a link to its page")
  func overviewListsSubmissions() throws {
    let page = OverviewPage(gradebook: Gradebook(Array(SampleGrades.all.prefix(3)))).html
    // The table's rows, with each run of HTML tags replaced by a bar.
    let rows = page.replacing("\n<t", with: "<t").lines.filter { $0.contains("<tr>") }
      .flatMap { $0.split(separator: "<tr>") }.filter { $0.contains("<td") }
      .map { $0.replacing(/<[^>]+>/, with: "|").replacing(/\|+/, with: "|") }
    #expect(
      rows.map(String.init) == [
        "|alice|3 of 5|0 of 4|3 of 9|33.33 %|review lab 2: does not compile: A.swift:1:1: error: what?|"
          + "lab 2: does not compile; Labs/1-LeaderElection/notes.txt was left out: "
          + "it is not Swift; lab 1: the run took 4000 MiB of memory|",
        "|bob|5 of 5|4 of 4|4 of 4|9 of 9|100.00 %|",
        "|carol|0 of 5|0 of 4|0 of 9|review|lab 1: not graded to its end: it took more than 300 s; lab 2: no files "
          + "of this lab|",
      ])
    #expect(page.contains("<a href=\"submissions/alice/index.html\">alice</a>"))
    #expect(page.contains("3 submissions (1 not graded): mean 6.00, median 6.00, out of 9 points"))
  }
}
