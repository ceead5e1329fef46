import CourseTestSupport
import Foundation
import Testing

@testable import Course
@testable import lab

@Suite("Known mistakes")
struct KnownMistakesTests {
  private typealias Place = KnownMistakes.Place

  private let votes = Place(function: "receiveRequestVote", file: "Election.swift")
  private let start = Place(function: "start", file: "Elector.swift")
  private let quorum = Place(function: "hasQuorum", file: "Quorum.swift")

  private var known: KnownMistakes {
    KnownMistakes(
      [
        .init(place: votes, failing: ["Votes/late", "Votes/twice", "Runs/faults"]),
        .init(place: start, failing: ["Elections/start", "Runs/faults"]),
        .init(place: quorum, failing: ["Quorums/half"]),
      ], kinds: ["Quorums/half": .direct, "Runs/chance": .random, "Quorums/chance": .random])
  }

  @Test("the function whose mistakes fail the most similar tests comes first")
  func places() {
    #expect(known.places(of: ["Votes/late", "Runs/faults"]) == [votes, start])
    #expect(known.places(of: ["Elections/start"]) == [start])
    #expect(known.places(of: ["Runs/faults"]) == [start, votes])
    // If no test matches, a test in the same suite still counts.
    #expect(known.places(of: ["Votes/new"]) == [votes])
    #expect(known.places(of: ["Others/new"]) == [])
  }

  @Test("randomized tests count only if no other test fails, and direct calls count most")
  func weighs() {
    #expect(known.places(of: ["Elections/start", "Runs/chance"]) == [start])
    #expect(known.places(of: ["Quorums/chance"]) == [quorum])
    #expect(known.places(of: ["Elections/start", "Quorums/half"]) == [quorum, start])
  }

  @Test("a line belongs to the outermost member that contains it")
  func functions() {
    let text = """
      struct Log {
        let base = 0

        private mutating func receive(
          _ entries: [Int]
        ) {
          let new = entries.filter { $0 > 0 }

          func store(_ entry: Int) {
            print(entry)
          }
        }
        var last: Int { entries.map { -$0 }.last ?? 0 }
      }
      """
    let functions = (1...14).map { Place.function(at: $0, in: text) }
    #expect(functions.prefix(3) == [nil, nil, nil])
    #expect(functions[3...11].allSatisfy { $0 == "receive" })
    #expect(functions[12...] == ["last", nil])
  }

  @Test("leave-one-out evaluation uses only the other mistakes")
  func excludes() {
    let failing: Set = ["Votes/late", "Votes/twice", "Runs/faults", "Runs/chance"]
    let late = KnownMistakes.Mistake(place: votes, failing: failing)
    #expect(known.without(late).places(of: late.failing) == [start])
    #expect(known.without(.init(place: votes, failing: ["Votes/late"])) == known)
  }

  @Test(
    "the mistakes files are unchanged by parsing and printing", arguments: Lesson.all, KnownMistakes.Origin.allCases)
  func files(lesson: Lesson, origin: KnownMistakes.Origin) throws {
    #expect(KnownMistakes(parsing: known.text).text == known.text)
    let file = KnownMistakes.file(of: lesson, from: origin)
    let mistakes = KnownMistakes(parsing: try Checkout.own.text(of: file))
    #expect(mistakes.text == (try Checkout.own.text(of: file)))
    let names = Set(mistakes.mistakes.map(\.place.file))
    let sources = Lesson.all.prefix(lesson.number).flatMap {
      Checkout.own.files(in: $0.sourceFolder, endingIn: ".swift")
    }
    #expect(names.subtracting(sources).isEmpty)
  }

  @Test("the report gives the function's line in the student's files, unless a hole is open")
  func lines() throws {
    try withCheckout(of: []) { checkout in
      let lesson = Lesson.all[0]
      try checkout.write(known.text, to: KnownMistakes.file(of: lesson, from: .edits))
      try checkout.write(
        "// func receiveRequestVote\nfunc receiveRequestVoteReply() {}\n  mutating func receiveRequestVote(\n",
        to: "Labs/1-LeaderElection/Election.swift")
      let result = TestResult(
        test: "Votes/late", title: "", points: 1, section: "",
        failures: [
          Failure(property: "Votes", section: "", headline: "", report: "")
        ])
      let grade = Grade(lesson: lesson, source: .labs, results: [result])
      #expect(
        LikelyPlaces(of: grade, in: checkout).text == """
          Check these functions. Known bugs in them fail similar tests:
            Labs/1-LeaderElection/Election.swift:3: receiveRequestVote
          """)
      let hole = OpenHole(number: "1.2", file: "A.swift", line: 1)
      #expect(
        LikelyPlaces(of: Grade(lesson: lesson, source: .labs, results: [result], openHoles: [hole]), in: checkout).text
          == "")
      #expect(LikelyPlaces(of: Grade(lesson: lesson, source: .reference, results: [result]), in: checkout).text == "")
    }
  }
}
