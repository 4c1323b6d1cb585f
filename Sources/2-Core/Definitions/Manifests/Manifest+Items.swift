public import Messages
import Units

extension Manifest {
  /// A job of the manifest.
  public struct Handler: Sendable, Hashable {
    public var definition: JobDefinition
    /// The expression of the schedule named `default`, or empty if there is none.
    public var schedule: String
    public var zone: String
    /// The items of `schedules`. They are encoded separately from the handler.
    public var schedules: [Schedule] = []

    public init(definition: JobDefinition, schedule: String, zone: String) {
      self.definition = definition
      self.schedule = schedule
      self.zone = zone
    }

    package func write(to record: inout RecordWriter) {
      definition.write(to: &record)
      record.text(schedule)
      record.text(zone)
    }

    package init(from record: inout RecordReader) {
      definition = JobDefinition(from: &record)
      schedule = record.text()
      zone = record.text()
    }

    package func writeSchedules(to record: inout RecordWriter) {
      record.number(schedules.count)
      for schedule in schedules { record.blob(schedule.encoded()) }
    }

    package mutating func readSchedules(from record: inout RecordReader) {
      for _ in 0..<record.items() {
        guard let schedule = try? Schedule(decoding: record.blob()) else { return record.fail() }
        schedules.append(schedule)
      }
    }
  }

  /// A listener of the manifest.
  public struct Subscription: Sendable, Hashable {
    public var pattern: String
    public var definition: JobDefinition
    package var options = ListenerOptions()

    public init(pattern: String, definition: JobDefinition) {
      self.pattern = pattern
      self.definition = definition
    }
  }
}
