import Definitions
import Messages

/// Remembers the channels that were deleted while in use. Their names would otherwise be mistaken for
/// user names, and their notifications emailed to whoever has that name in the mail domain.
extension StateMachine {
  /// Beyond this limit, the name that was deleted first is forgotten.
  private static let maxDeletedChannels = 1_000

  /// Returns the names of the first jobs that list a recipient. O(jobs).
  package func jobNames(notifying recipient: String, maxCount: Int) -> [String] {
    var names: [String] = []
    for job in jobs.order where names.count < maxCount {
      let listed = jobs[version: jobs[job: job].current].definition.policy.notify?.to
      if listed?.contains(recipient) == true { names.append(jobs[job: job].name) }
    }
    return names
  }

  /// Call it after a channel has been created or deleted.
  mutating func updateDeletedChannels(_ name: String, _ output: inout ApplyOutput) {
    var names = notificationState.settings.deletedChannels.filter { $0 != name }
    if notificationState.channel(named: name) == nil,
      notificationState.outboxes.byRecipient[name] != nil
        || notificationState.settings.operators.contains(name)
        || !jobNames(notifying: name, maxCount: 1).isEmpty
    {
      names = names.suffix(StateMachine.maxDeletedChannels - 1) + [name]
    }
    guard names != notificationState.settings.deletedChannels else { return }
    notificationState.settings.deletedChannels = names
    output.put(Keys.key(.noticeSettings), notificationState.settings.encoded())
  }
}
