import Course
import CourseTestSupport
import Testing

/// `openStep` opens a step of a scenario. `shown` returns the visible texts that match a selector.
private let helpers = """
  const openStep = async (name, step) => {
    location.hash = `#scenario=${name}&step=${step}`;
    await ready(() => text(".count").startsWith(`Step ${step} `)
      && document.querySelector("[name=scene]").value.endsWith(name));
  };
  const shown = query => [...document.querySelectorAll(query)].filter(isDisplayed)
    .map(node => (node.innerText ?? node.textContent).replace(/\\s+/g, " ").trim()).join(" | ");

  """

/// Opens a page with all scenarios (`stories`) and no animation, and expects that the JavaScript `steps` pass.
func runScenarioSteps(_ steps: String, options: [String] = [], at location: SourceLocation = #_sourceLocation) throws {
  let content = try Playgrounds(.playground, stories: ScenarioFile.all(of: .repository), lessons: Lesson.all).content
  let outcome = try #require(Browser.installed)
    .run(helpers + steps, content, options: options + ["--force-prefers-reduced-motion"])
  #expect(outcome == "passed", sourceLocation: location)
}
