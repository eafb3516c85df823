@import dev.muster.manager.dashboard.view.Age
@param Age time
<time datetime="${time.exact()}">${time.clock()}</time>
