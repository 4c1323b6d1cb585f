import Messages
import Units

extension HTML {
  /// Returns a time picker for a filter form. `Parameters.moment` reads its value.
  static func timePicker(_ name: String, _ label: String, _ time: Instant?) -> HTML {
    let input = timeInput(
      name, #"id="time-\#(name)" name="\#(name)""#, FormValues.text(of: time), offset: "")
    return
      #"<span class="picker" data-keep><label for="time-\#(name)">\#(label)</label> \#(input)</span>"#
  }

  /// Returns a date and time input in UTC. `moments.js` converts it to the page's zone and updates
  /// the offset.
  static func timeInput(_ name: String, _ attributes: HTML, _ value: String, offset: String) -> HTML
  {
    """
    <input type="datetime-local" step="1" \(attributes) value="\(value: value)"> <span>UTC</span>\
    <input type="hidden" name="\(name).offset" value="\(value: offset)">
    """
  }
}

extension Parameters {
  /// Parses a browser's `2027-03-28T06:00` in a zone that is `NAME.offset` minutes ahead of UTC, or
  /// an RFC 3339 time in UTC.
  func moment(_ name: String) throws(Failure) -> Instant? {
    let text = self[name].trimmed
    guard !text.isEmpty else { return nil }
    guard let time = Instant(stamp: text) else {
      throw .field(
        name, .fieldInvalid,
        """
        invalid time '\(text.prefix(bytes: 60))': use a date and a time, such as \
        2027-03-28T06:00
        """)
    }
    return text.hasSuffix("Z") ? time : time - .minutes(Int64(Int16(self[name + ".offset"]) ?? 0))
  }
}
