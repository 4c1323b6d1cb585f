internal import StateMachine

extension CalendarRefusal {
  var sentence: String {
    switch rule {
    case .badDay:
      "'\(text)' is no day such as 2027-12-24, 12-24 for every year, or 2027-12-24..2028-01-02"
    case .inUse: "the schedule '\(text)' names it: change the schedule first"
    case .shortWindow: "a window lasts at least 1s: give its span"
    }
  }
}
