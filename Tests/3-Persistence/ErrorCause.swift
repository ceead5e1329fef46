/// Returns the first sentence of an error. The rest is advice for an operator, which does not help to find a bug.
func cause(of error: any Error) -> String {
  let text = "\(error)"
  return text.firstRange(of: ". ").map { String(text[...$0.lowerBound]) } ?? text
}
