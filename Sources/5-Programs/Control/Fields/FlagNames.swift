internal import ArgumentParser
internal import MessageSchema

/// Rewrites an error about a field of the API so that it names the flag that the user typed.
package enum FlagNames {
  /// Returns the error unchanged unless it begins with the path of a field that `command` was given.
  static func applied(to error: any Error, of command: Any) -> any Error {
    guard var problem = error as? Problem, problem.message.hasPrefix(problem.field + ": ") else {
      return error
    }
    // The path may begin with the request's field for the whole record, as in `job.steps`.
    let paths = [problem.field, String(problem.field.drop { $0 != "." }.dropFirst())]
    for child in Mirror(reflecting: command).children {
      guard let given = (child.value as? any GivenFieldsSource)?.given,
        let flag = paths.compactMap({ given.flag(for: $0) }).first
      else { continue }
      problem.message = flag + String(problem.message.dropFirst(problem.field.count))
      return problem
    }
    return error
  }

  /// Whether a flag, given with its dashes, sets a field of a job.
  package static func isJobSetting(_ flag: String) -> Bool {
    JobOptions.rows.contains { "--" + $0.flag == flag }
  }

  /// Returns what to do instead of using the flag of a job's deleted field, given without its dashes.
  package static func replacement(forDeleted flag: String) -> String? {
    Schema.api["carillon.v1.Job"]?.replacement(forDeleted: flag.replacing("-", with: "_"))
  }
}

/// A property of a command that holds the flags of a table.
protocol GivenFieldsSource {
  var given: GivenFields { get }
}

extension FieldFlags: GivenFieldsSource {}

extension OptionGroup: GivenFieldsSource where Value: GivenFieldsSource {
  var given: GivenFields { wrappedValue.given }
}
