"""Generate the sentences of the work report (工作总结) from computed figures."""
