/// Letters of other alphabets that are visually identical to Latin ones (Unicode Technical Standard 39,
/// "confusables").
private let latinLookAlikes: [Unicode.Scalar: Unicode.Scalar] = {
  let cyrillic = Array(zip("АВЕКМНОРСТУХЅІЈаеорсухѕіј".unicodeScalars, "ABEKMHOPCTYXSIJaeopcyxsij".unicodeScalars))
  let greek = Array(zip("ΑΒΕΖΗΙΚΜΝΟΡΤΥΧο".unicodeScalars, "ABEZHIKMNOPTYXo".unicodeScalars))
  return Dictionary(uniqueKeysWithValues: cyrillic + greek)
}()

extension Unicode.Scalar {
  /// The Latin letter that this letter of another alphabet looks like.
  var latinLookAlike: Unicode.Scalar? { latinLookAlikes[self] }
}

extension String {
  /// The text with Latin letters in place of those that only look like them.
  var withLatinLetters: String {
    unicodeScalars.reduce(into: "") { $0.unicodeScalars.append($1.latinLookAlike ?? $1) }
  }
}
