import Testing

@testable import Console

struct TableTests {
  @Test func aColumnWithoutValuesIsLeftOut() {
    var table = Table("t", ["Job", "Why", "Next"])
    table.add("a", ["a", "", ""])
    table.add("b", ["b", "", "soon"])
    #expect(!table.html.string.contains("Why"))
    #expect(table.html.string.contains("<td>b</td><td>soon</td>"))
  }

  @Test func theSortedColumnTurnsTheOrderFromTheFirstPage() {
    var table = Table("t", [Table.Column("Job", .plain).sorted(by: "name")])
    table.order = ("name", Link.jobs.with("page", "7"))
    #expect(table.html.string.contains(#""ascending"><a href="/jobs?order=name%20desc">"#))
  }
}
