@import dev.muster.manager.text.Age
@param Age time
<time datetime="${time.exact()}">${time.clock()}</time>
