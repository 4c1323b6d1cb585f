public import Messages

/// The checks of a job that need no cluster, for clients that write definitions.
public enum JobCheck {
  /// Why a cluster would refuse the definition itself.
  public static func problem(of job: Job) -> String? {
    do throws(Refusal) {
      _ = try JobReading.definition(job, "job", at: StateMachine.newestVersion)
      _ = try ScheduleReading.ofJob(job, "job")
      return nil
    } catch {
      return error.failure().message
    }
  }

  public static func isMailAddress(_ text: String) -> Bool { NotifyCheck.isAddress(text) }
}
