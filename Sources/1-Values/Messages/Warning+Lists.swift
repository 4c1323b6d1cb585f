extension Warning {
  public init(_ code: Code, about subjects: String..., message: String) {
    self.init(code: code, subjects: subjects, message: message)
  }

  /// Names the flows that cannot run without a job. Returns nil if there are none.
  public init?(removing job: String, usedBy flows: [String]) {
    guard !flows.isEmpty else { return nil }
    let names = flows.prefix(10).map { "'\($0)'" }.joined(separator: ", ")
    let more = flows.count > 10 ? " and \(flows.count - 10) more" : ""
    let subject = flows.count == 1 ? "the flow" : "the flows"
    self.init(
      .stepJobMissing, about: job,
      message: "\(subject) \(names)\(more) cannot run without job '\(job)', which a step runs")
  }

  /// Returns the same warning with `name` in front of its message, for a list that covers several jobs.
  public func prefixed(with name: String) -> Warning {
    Warning(code: code, subjects: subjects, message: "'\(name)': \(message)")
  }
}

/// A message that lists each warning twice: as text in `warnings`, and with a code in `warningDetails`.
public protocol HasCodedWarnings {
  var warnings: [String] { get set }
  var warningDetails: [Warning] { get set }
}

extension HasCodedWarnings {
  /// All warnings. Setting it keeps both lists in step. A warning that came without a code, from an older
  /// release or machine version, has the code `unspecified`.
  public var codedWarnings: [Warning] {
    get {
      if warningDetails.count == warnings.count { return warningDetails }
      return warnings.map { text in
        warningDetails.first { $0.message == text } ?? Warning(.unspecified, message: text)
      }
    }
    set {
      warnings = newValue.map(\.message)
      warningDetails = newValue
    }
  }

  public func hasWarning(_ code: Warning.Code) -> Bool {
    codedWarnings.contains { $0.code == code }
  }
}

extension Job: HasCodedWarnings {}
extension ApplyModuleResponse: HasCodedWarnings {}
extension ClusterStatus: HasCodedWarnings {}
extension RunPlan: HasCodedWarnings {}
