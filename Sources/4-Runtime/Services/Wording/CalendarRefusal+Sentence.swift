internal import Definitions
internal import StateMachine

extension CalendarRefusal {
  var sentence: String {
    switch rule {
    case .badDay:
      """
      invalid day '\(text)': use a date (2027-12-24), a yearly date (12-24) or a range \
      without spaces (2027-12-24..2028-01-02)
      """
    case .inUse:
      "the calendar is used by schedule '\(text)': remove the calendar from the schedule first"
    case .shortWindow: "a window needs a duration of at least 1s"
    }
  }
}
