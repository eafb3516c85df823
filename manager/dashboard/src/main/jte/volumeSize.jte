@import dev.muster.manager.dashboard.view.volume.VolumeSize
@param VolumeSize size
<h2>${size.sentence()}</h2>
@template.facts(facts = size.facts())
