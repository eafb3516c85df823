@import dev.muster.manager.text.Age
@param Age age
<time datetime="${age.exact()}" title="${age.clock()}">${age.text()}</time>
