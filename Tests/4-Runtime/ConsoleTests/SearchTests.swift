import Testing
import Units

@testable import Console

@Suite struct SearchTests {
  private func search(_ text: String) -> TypedSearch {
    TypedSearch(text, fields: ExecutionQuery.fields)
  }

  @Test func errorsAreWordsAndMistypedFiltersAreFilters() {
    for text in [
      "db2:5432", "error: disk full", "KeyError: 'x'", "code=7 from db", "\"job = a\"", "",
    ] {
      #expect(!search(text).isFilter, "\(text)")
    }
    for text in ["job:sync", "NOT (job = a)", "-labels.vm:*", "state ===", "stat = FAILED"] {
      #expect(search(text).isFilter, "\(text)")
    }
  }

  @Test func quotedValuesAreNotRewritten() {
    for text in awkwardTexts(seed: 5) {
      let filter = FilterText.term("error", text + " and state = failed", ":")
      #expect(search(filter + " or state=failed").filter() == filter + " OR state = FAILED")
    }
  }

  @Test func aDateIsADayInTheZone() {
    #expect(
      search("end_time > 2027-01-02").filter(offset: 60) == #"end_time > "2027-01-01T23:00:00Z""#)
    #expect(search("end_time <= '2027-01-02'").filter() == #"end_time < "2027-01-03T00:00:00Z""#)
    #expect(search("end_time > 2027-02-30").filter() == "end_time > 2027-02-30")
  }

  @Test func aShortenedIDIsFoundOnceInALongLog() {
    let id = RecordID(3_000_000 << 16 | 7).text
    var (found, next) = ([String](), UInt64?(50_000_000))
    while let index = next {
      let guesses = SearchPage.ids(endingIn: "…\(id.suffix(7))", upTo: index)
      #expect(guesses.ids.count <= 32)
      (found, next) = (found + guesses.ids, guesses.next)
    }
    #expect(found.filter { $0 == id } == [id])
  }
}
