# Made by tools/generate; do not edit.
"""The short keys of messages, and the fields that a single value stands for."""
ALIASES = (
{'Job': {'retries': 'retry.retries',
         'timeout': 'timeouts.attempt',
         'total_timeout': 'timeouts.total',
         'progress_timeout': 'timeouts.progress',
         'start_within': 'timeouts.start_within',
         'finish_within': 'timeouts.finish_within',
         'kill_grace': 'timeouts.kill_grace',
         'without_contact': 'timeouts.without_contact',
         'max_overrun': 'timeouts.max_overrun',
         'on': 'placement.required',
         'timezone': 'zone',
         'concurrency_per_key': 'concurrency.limit_per_key',
         'concurrency_pointer': 'concurrency.key_pointer'},
 'EnqueueRequest': {'retries': 'retry.retries',
                    'timeout': 'timeouts.attempt',
                    'total_timeout': 'timeouts.total',
                    'progress_timeout': 'timeouts.progress',
                    'start_within': 'timeouts.start_within',
                    'finish_within': 'timeouts.finish_within',
                    'kill_grace': 'timeouts.kill_grace',
                    'without_contact': 'timeouts.without_contact',
                    'max_overrun': 'timeouts.max_overrun',
                    'on': 'placement.required',
                    'not_before': 'not_before_time'},
 'EventDraft': {'not_before': 'not_before_time'},
 'Schedule': {'timezone': 'zone',
              'every': 'interval',
              'anchor_time': 'interval.anchor_time',
              'at': 'at_time'},
 'ExclusionWindow': {'timezone': 'zone'},
 'ResourceLimits': {'cpu_milliseconds': 'cpu_time'}}
)
MAIN_FIELDS = (
{'Approval': 'by', 'Concurrency': 'limit', 'Deduplication': 'conflict', 'EventFilter': 'predicate'}
)
