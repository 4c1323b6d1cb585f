internal import Messages
internal import Units

/// Suggests job names when a command names a job that does not exist.
enum JobSuggestion {
  private static let (maxJobs, maxNames) = (10_000, 3)

  /// Adds a hint to the error if it is about an unknown job and similar names exist.
  static func added(to error: any Error, on cluster: Cluster) async -> any Error {
    guard var problem = error as? Problem, problem.hint == nil, let name = problem.unknownJob
    else { return error }
    let jobs = try? await cluster.allJobs(limit: maxJobs)
    let near = names(like: name, in: jobs?.map(\.name) ?? [])
    guard !near.isEmpty else { return error }
    problem.hint = "did you mean \(near.map { "'\($0)'" }.joined(separator: " or "))?"
    return problem
  }

  /// Returns the names that contain the word, or else the nearest name, with or without its suffix.
  static func names(like word: String, in known: [String]) -> [String] {
    guard !known.contains(word) else { return [] }
    let word = word.lowercased()
    let containing = word.count < 3 ? [] : known.filter { $0.lowercased().contains(word) }
    if !containing.isEmpty {
      return Array(containing.sorted { ($0.count, $0) < ($1.count, $1) }.prefix(maxNames))
    }
    if let nearest = Suggestion.nearest(to: word, in: known) { return [nearest] }
    let stems = Dictionary(grouping: known) {
      String($0.prefix(upTo: $0.lastIndex(of: "-") ?? $0.endIndex))
    }
    let stem = Suggestion.nearest(to: word, in: Array(stems.keys))
    return Array((stem.flatMap { stems[$0] } ?? []).sorted().prefix(maxNames))
  }
}
