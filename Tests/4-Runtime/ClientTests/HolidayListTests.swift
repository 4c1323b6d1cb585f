import Client
import Messages
import Testing
import Units

@Suite struct HolidayListTests {
  private static func ics(_ lines: String...) -> String {
    (["BEGIN:VCALENDAR", "BEGIN:VEVENT"] + lines + ["END:VEVENT", "END:VCALENDAR"]).joined(
      separator: "\r\n")
  }

  @Test(arguments: [
    (
      "# ours\n12-24 Eve, early\n\n2027-08-02..2027-08-13\n",
      ["12-24 Eve, early", "2027-08-02..2027-08-13"]
    ),
    ("\u{FEFF}Name;Date\r\n\"King, Jr.\";2027-01-18\r\n", ["2027-01-18 King, Jr."]),
    ("2027-01-01,New Year,DE\n2027-05-01\tMay Day", ["2027-01-01 New Year", "2027-05-01 May Day"]),
    (
      ics("DTSTART;VALUE=DATE:20271231", "DTEND;VALUE=DATE:20280101", #"SUMMARY:A\, "#, " b"),
      ["2027-12-31 A, b"]
    ),
    (ics("DTSTART:20271231", "DURATION:P2D", "RRULE:FREQ=YEARLY"), ["12-31..01-01"]),
    (ics("DTSTART:20270101", "BEGIN:VALARM", "SUMMARY:ring", "END:VALARM"), ["2027-01-01"]),
    (ics("DTSTART:20270101", "STATUS:CANCELLED"), []),
  ])
  func readsDays(text: String, days: [String]) throws {
    #expect(try HolidayList.days(in: text) == days)
  }

  @Test(arguments: [
    ("24.12.2027\n12-25", 1), ("12-24\n\nChristmas", 3), ("a,2027-01-01,2027-01-05", 1),
    (ics("DTSTART:20270101T090000Z"), 2), ("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20270101", 2),
    (ics("DTSTART:20271125", "RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH"), 2),
  ])
  func refusesWhatItWouldHaveToGuess(text: String, line: Int) {
    let mistake = #expect(throws: HolidayList.Mistake.self) { try HolidayList.days(in: text) }
    #expect(mistake?.line == line)
  }

  @Test func windowsAsText() {
    let window = ExclusionWindow(
      cron: "0 0 * 11 THU#4", span: .minutes(90), zone: "UTC", note: "for # in")
    #expect(ExclusionWindow(text: window.text) == window)
    for text in ["", "for 1h", "@daily for", "@daily for ever", "@daily for 1h UTC"] {
      #expect(ExclusionWindow(text: text) == nil)
    }
  }
}
