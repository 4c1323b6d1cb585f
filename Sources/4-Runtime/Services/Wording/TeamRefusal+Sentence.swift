internal import Definitions
internal import Queries
internal import StateMachine

extension TeamRefusal {
  var sentence: String {
    switch rule {
    case .notGiven where effect.kind == .owner, .ownedByTeam where effect.kind == .owner:
      "\(effect.inWords) is only for the jobs of that team: remove the job's module, or use another owner"
    case .notGiven where effect.kind == .channel:
      "\(effect.inWords) is subscribed only to the modules of other teams: notify another recipient"
    case .notGiven:
      """
      team '\(subject)' may not use \(effect.inWords): an admin can allow that with 'clusterctl team \
      update \(subject) \(option)'
      """
    case .ownedByTeam:
      """
      \(effect.inWords) belongs to a team, and module '\(subject)' has its own operators: make the module \
      a team with 'clusterctl team create', and give it what it needs
      """
    case .inUse where effect.kind == .host:
      """
      job '\(subject)' could no longer run on \(effect.inWords): give the host to the team with \
      \(option), or share it with 'clusterctl host update \(effect.name) --shared'
      """
    case .inUse: "job '\(subject)' could no longer use \(effect.inWords): change that job first"
    case .badName:
      """
      '\(subject.prefix(80))' cannot be a team's name: use at most 32 lower-case letters, digits, dashes \
      and underscores, and not 'default' or the first word of a built-in event
      """
    case .accessOff: "teams need access control: run 'clusterctl access enable' first"
    case .accessNeeded:
      "team '\(subject)' needs access control: delete all teams before you turn it off"
    case .hasJobs:
      "the team still has job '\(subject)' or one of its runs: delete its jobs and their manifests first"
    case .hasSecrets:
      "the team still has secret '\(subject)': delete it, or limit it to other modules, first"
    case .noSyncer:
      """
      team '\(subject)' has no syncer, so its files cannot be synced: an admin can add one with \
      'clusterctl team update \(subject) --syncers git-sync'
      """
    case .foreignHost:
      """
      this worker belongs to team '\(subject)', but \(effect.inWords) is not that team's own: correct the \
      worker's host label, or run 'clusterctl host update \(effect.name) --team \(subject)'
      """
    }
  }

  /// The option of `clusterctl team` that gives the effect to a team.
  private var option: String {
    let name = effect.name.contains("*") ? "\"\(effect.name)\"" : effect.name
    return switch effect.kind {
    case .host: "--host \(name)"
    case .queue: "--queue \(name)"
    case .pool: "--pool \(name)"
    case .secret: "--secret \(name)"
    case .job: "--job \(name)"
    case .listening: "--listen \(name)"
    case .emitting: "--emit \(name)"
    case .owner, .channel: ""
    }
  }
}
